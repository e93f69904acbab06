/** Splits Go code into tokens, in linear time. It accepts invalid code too, whose errors the compiler reports later. */

export interface GoToken {
  /** A `text` is a string or a rune, a `word` is a name or a keyword, and a `sign` is any other character. */
  readonly kind: 'comment' | 'text' | 'number' | 'word' | 'sign';
  readonly text: string;
  /** The position of its first character in the file. */
  readonly at: number;
}

/** A comment to the end of its line, or a block comment. A block comment that never ends is still one token. */
const COMMENT = /(?<comment>\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$))/;
/** A raw string in backticks, a string in double quotes, or a rune in single quotes. The last quote may be missing. */
const TEXT = /(?<text>`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?)/;
const NUMBER = /(?<number>\d[\w.]*)/;
const WORD = /(?<word>[\p{L}\p{N}_]+)/u;
const SIGN = /\S/;
/** Matches one token. The name of the group that matches is its kind. */
const TOKEN = new RegExp(
  [COMMENT, TEXT, NUMBER, WORD, SIGN].map(({ source }) => source).join('|'),
  'gu',
);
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
  return source.replace(TOKEN, (token, comment?: string, text?: string) => {
    if (!comment && !text) return token;
    const lineBreaks = token.replace(/[^\n]/g, '');
    return (text ? '""' : ' ') + lineBreaks;
  });
}

/** Returns the names in the declarations of a file's global variables. */
export function globalsIn(source: string): readonly GoToken[] {
  const tokens = goTokens(source).filter(({ kind }) => kind !== 'comment');
  const names: GoToken[] = [];
  // The number of open brackets of any kind, and whether the outermost one is that of `var ( … )`.
  let depth = 0;
  let isInGroup = false;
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
    const beginsLineOfGroup = depth === 1 && isInGroup && beginsDeclaration;
    const isName = followsVar || followsName || beginsLineOfGroup;
    if (token.kind === 'word' && isName) names.push(token);
    if (token.kind !== 'sign') continue;
    if (depth === 0) isInGroup = before.text === 'var';
    if ('([{'.includes(token.text)) depth++;
    if (')]}'.includes(token.text)) depth--;
  }
  return names.filter(({ text }) => text !== '_');
}
