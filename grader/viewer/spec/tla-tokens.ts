/** Finds the tokens of TLA+ that have a colour. */

/** Each word is a pattern: `CONSTANTS?` also matches `CONSTANT`. */
const KEYWORDS =
  'MODULE EXTENDS CONSTANTS? VARIABLES? ASSUME THEOREM RECURSIVE IF THEN ELSE LET IN CASE OTHER EXCEPT CHOOSE DOMAIN SUBSET UNION UNCHANGED TRUE FALSE INIT NEXT INVARIANTS? CHECK_DEADLOCK';
/** Matches `/\`, `\/`, or an operator such as `\in`. */
const OPERATOR = /\/\\|\\\/|\\[A-Za-z]+/;

/** The patterns by their CSS classes, which are those of CodeMirror's `classHighlighter`. The first match wins. */
const TOKENS = Object.entries({
  // A line comment, a block comment, or a line of `----` or `====`.
  'tok-comment': /\\\*.*|\(\*[\s\S]*?\*\)|-{4,}|={4,}/,
  'tok-string': /"(?:[^"\\\n]|\\.)*"/,
  'tok-keyword': new RegExp(`${OPERATOR.source}|\\b(?:${KEYWORDS.replaceAll(' ', '|')})\\b`),
  // The name in `Name ==` or `Name(a, b) ==`, at the start of a line.
  'tok-variableName tok-definition': /^\w+(?=(?:\(.*?\))? *==)/,
  'tok-number': /\b\d+\b/,
}).map(([name, { source }]) => ({ name, source }));

/** Matches any token. Group 1 is the first pattern of `TOKENS`, group 2 the second, and so on. */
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
