/** Finds the tokens of TLA+ that have a colour. */

const KEYWORDS =
  'MODULE EXTENDS CONSTANTS? VARIABLES? ASSUME THEOREM RECURSIVE IF THEN ELSE LET IN CASE OTHER EXCEPT CHOOSE DOMAIN SUBSET UNION UNCHANGED TRUE FALSE INIT NEXT INVARIANTS? CHECK_DEADLOCK';

/** The patterns by their CSS classes, which are those of CodeMirror's `classHighlighter`. The first match wins. */
const TOKENS = Object.entries({
  'tok-comment': /\\\*.*|\(\*[\s\S]*?\*\)|-{4,}|={4,}/,
  'tok-string': /"(?:[^"\\\n]|\\.)*"/,
  'tok-keyword': new RegExp(`/\\\\|\\\\/|\\\\[A-Za-z]+|\\b(?:${KEYWORDS.replaceAll(' ', '|')})\\b`),
  'tok-variableName tok-definition': /^\w+(?=(?:\(.*?\))? *==)/,
  'tok-number': /\b\d+\b/,
}).map(([name, { source }]) => ({ name, source }));

const TOKEN = new RegExp(TOKENS.map(({ source }) => `(${source})`).join('|'), 'gm');

export interface ColouredToken {
  /** Its CSS classes. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export function colouredTokens(text: string): readonly ColouredToken[] {
  return [...text.matchAll(TOKEN)].map((match) => {
    const { name = '' } = TOKENS.find((_, at) => match[at + 1] !== undefined) ?? {};
    return { name, from: match.index, to: match.index + match[0].length };
  });
}
