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
 * and its further lines are indented. In this example, the name is `IsLeader`:
 *
 *     \* True for a leader.
 *     IsLeader(s) ==
 *       role[s] = "leader"
 */
const DEFINITION = /^((?:\\\*.*\n)*)((\w+)(?:\(.*?\))? *==.*(?:\n[ \t].*)*)/gm;
/** Matches the `\*` at the start of each line of a comment, and the spaces after it. */
const COMMENT_MARKER = /^\\\* */gm;

export function definitionsIn(module: string): Definitions {
  return new Map(
    [...module.matchAll(DEFINITION)].map((match) => {
      const [, comment = '', text = '', name = ''] = match;
      const textBefore = module.slice(0, match.index + comment.length);
      const paragraph = comment.replace(COMMENT_MARKER, '').replace(/\s+/g, ' ').trim();
      return [name, { comment: paragraph, text, line: textBefore.split('\n').length }];
    }),
  );
}

/** Returns the text of a module with some of its definitions replaced. */
export function changedText(module: string, texts: Readonly<Record<string, string>>): string {
  const definitions = definitionsIn(module);
  let changed = module;
  for (const [name, newText] of Object.entries(texts)) {
    const oldText = definitions.get(name)?.text ?? name;
    // With a function, `replace` gives a `$` in the new text no special meaning.
    changed = changed.replace(oldText, () => newText);
  }
  return changed;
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
  const texts = Object.entries(breaks).map(([rule, wrongRule]) => {
    const wrongText = mistakes.get(wrongRule)?.text ?? '';
    return [rule, wrongText.replace(wrongRule, rule)] as const;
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
