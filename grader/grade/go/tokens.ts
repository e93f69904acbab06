/** Splits Go code into tokens, in linear time. It accepts invalid code too, whose errors the compiler reports later. */

export interface GoToken {
  /** A `text` is a string or a rune, a `word` is a name or a keyword, and a `sign` is any other character. */
  readonly kind: 'comment' | 'text' | 'number' | 'word' | 'sign';
  readonly text: string;
  /** The position of its first character in the file. */
  readonly at: number;
}

/** Matches one token. A comment or a string that never ends is still one token. */
const TOKEN =
  /(?<comment>\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$))|(?<text>`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?)|(?<number>\d[\w.]*)|(?<word>[\p{L}\p{N}_]+)|\S/gu;
const KINDS = ['comment', 'text', 'number', 'word'] as const;

export function goTokens(source: string): readonly GoToken[] {
  return Array.from(source.matchAll(TOKEN), ({ 0: text, index: at, groups }) => {
    return { kind: KINDS.find((kind) => groups?.[kind] !== undefined) ?? 'sign', text, at };
  });
}

/** The number of the line at a position, from 1. */
export function lineAt(source: string, at: number): number {
  return source.slice(0, at).split('\n').length;
}

/** Removes the comments, and empties the strings. No line moves. */
export function withoutTexts(source: string): string {
  return source.replace(TOKEN, (token, comment?: string, text?: string) =>
    comment || text ? (text ? '""' : ' ') + token.replace(/[^\n]/g, '') : token,
  );
}

/** Returns the names in the declarations of a file's global variables. */
export function globalsIn(source: string): readonly GoToken[] {
  const tokens = goTokens(source).filter(({ kind }) => kind !== 'comment');
  const names: GoToken[] = [];
  let [depth, isInGroup] = [0, false];
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1];
    if (before === undefined) continue;
    // Go ends a declaration at the end of a line, unless an operator or a comma comes last.
    const isAfterEnd =
      (before.kind !== 'sign' || ')]}'.includes(before.text)) &&
      source.slice(before.at + before.text.length, token.at).includes('\n');
    // A name stands in one of three places: `var a`, `var a, b`, or at the start of a declaration in `var ( … )`.
    const followsVar = depth === 0 && before.text === 'var';
    const followsName = before.text === ',' && tokens[at - 2] === names.at(-1);
    const beginsDeclaration = isAfterEnd || before.text === '(' || before.text === ';';
    const isName = followsVar || followsName || (depth === 1 && isInGroup && beginsDeclaration);
    if (token.kind === 'word' && isName) names.push(token);
    if (token.kind !== 'sign') continue;
    if (depth === 0) isInGroup = before.text === 'var';
    depth += Number('([{'.includes(token.text)) - Number(')]}'.includes(token.text));
  }
  return names.filter(({ text }) => text !== '_');
}
