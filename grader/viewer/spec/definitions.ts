/**
 * Finds and replaces the definitions in the text of a TLA+ module, such as `Name(a, b) == …`, without a parser.
 */

export interface DefinitionText {
  /** The preceding comment, as one paragraph without comment markers. */
  readonly comment: string;
  readonly text: string;
  /** The line of its name, from 1. */
  readonly line: number;
}

export type Definitions = ReadonlyMap<string, DefinitionText>;

/**
 * Matches the comment lines above a definition, its whole text, and its name. A definition begins in the first column,
 * and its further lines are indented.
 */
const DEFINITION = /^((?:\\\*.*\n)*)((\w+)(?:\(.*?\))? *==.*(?:\n[ \t].*)*)/gm;

export function definitionsIn(module: string): Definitions {
  return new Map(
    [...module.matchAll(DEFINITION)].map(([, comment = '', text = '', name = ''], at, all) => {
      const before = module.slice(0, (all[at]?.index ?? 0) + comment.length);
      const sentence = comment
        .replace(/^\\\* */gm, '')
        .replace(/\s+/g, ' ')
        .trim();
      return [name, { comment: sentence, text, line: before.split('\n').length }];
    }),
  );
}

/** Returns the text of a module with some of its definitions replaced. */
export function changedText(module: string, texts: Readonly<Record<string, string>>): string {
  const definitions = definitionsIn(module);
  return Object.entries(texts).reduce(
    (text, [name, by]) => text.replace(definitions.get(name)?.text ?? name, () => by),
    module,
  );
}

/**
 * Returns the texts with which a weakening replaces definitions of `Raft.tla`, for `changedText`. If `breaks` is `{
 * Rule: 'WrongRule' }`, the result has the text of `WrongRule`, renamed to `Rule`, under the key `Rule`.
 *
 * @param mistakes - The definitions of `Weakenings.tla`.
 */
export function replacements(
  breaks: Readonly<Record<string, string>>,
  mistakes: Definitions,
): Readonly<Record<string, string>> {
  const texts = Object.entries(breaks).map(([of, by]) => {
    return [of, (mistakes.get(by)?.text ?? '').replace(by, of)] as const;
  });
  return Object.fromEntries(texts);
}

/** Returns the names of all definitions that a definition needs, including its own. */
export function neededBy(name: string, definitions: Definitions): ReadonlySet<string> {
  const needed = new Set([name]);
  // The loop also visits the names that it adds.
  for (const each of needed) {
    for (const [word] of definitions.get(each)?.text.matchAll(/\w+/g) ?? []) {
      if (definitions.has(word)) needed.add(word);
    }
  }
  return needed;
}

/** Returns the names of the definitions that differ from those in `original`. */
export function changedIn(definitions: Definitions, original: Definitions): readonly string[] {
  return [...definitions.keys()].filter(
    (name) => definitions.get(name)?.text !== original.get(name)?.text,
  );
}
