/** Splits Go into tokens, in linear time. Invalid code gives some tokens too: the compiler reports it. */

export interface GoToken {
  readonly kind: 'comment' | 'text' | 'number' | 'word' | 'sign';
  readonly text: string;
  /** The position of its first character in the file. */
  readonly at: number;
}

/** A comment or a text that never ends is still one token. A `word` is a name or a keyword. */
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
