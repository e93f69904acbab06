/** Reads the table of `spec/proof.md` that says which lemma needs which rule of the reference. */

export interface LemmaUse {
  /** The rule, as a sentence. */
  readonly sentence: string;
  /** The functions of the reference that implement the rule. */
  readonly functions: readonly string[];
  /** A definition of `Proof.tla`. */
  readonly lemma: string;
}

/** A row such as `| sentence | functions | [label](Proof.tla#Lemma) |`. The groups are the fields of a `LemmaUse`. */
const ROW = /^\|(.+)\|(.+)\|.*\(Proof\.tla#(\w+)\) *\|$/gm;

export function lemmaUsesIn(page: string): readonly LemmaUse[] {
  return [...page.matchAll(ROW)].map(([, sentence = '', functions = '', lemma = '']) => ({
    sentence: sentence.trim(),
    functions: functions.match(/\w+/g) ?? [],
    lemma,
  }));
}
