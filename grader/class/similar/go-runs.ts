/**
 * Recognizes copied Go after it was renamed or reformatted.
 *
 * Each token gets a label. Keywords and operators keep their text, while a name or a literal becomes just its kind. So
 * `term := 1` and `t := 2` have the same labels. A "run" is a sequence of consecutive labels, and its hash is compared.
 */
import { type GoToken, goTokens } from '../../grade/go/tokens.ts';
import { hashedRuns, type SyntaxRun } from '../../sandbox/files/code-fingerprint.ts';

/** The number of tokens in a run: about four lines. */
const TOKENS = 36;

/** The keywords and the predeclared names. Students choose all other names. */
const FIXED: ReadonlySet<string> = new Set(
  `break case chan const continue default defer else fallthrough for func go goto if import interface map package range
  return select struct switch type var append cap clear copy delete false len make max min new nil panic true`.split(
    /\s+/,
  ),
);

/** These tokens do not count, because they depend on where the lines break. */
const SEPARATORS = [',', ';'];

export function goRuns(source: string): readonly SyntaxRun[] {
  const labels: string[] = [];
  const lines: number[] = [];
  let line = 1;
  let previousStart = 0;
  for (const token of goTokens(source)) {
    line += source.slice(previousStart, token.at).split('\n').length - 1;
    previousStart = token.at;
    if (!counts(token)) continue;
    labels.push(labelOf(token));
    lines.push(line);
  }
  return hashedRuns(labels, TOKENS).map((hash, at) => ({
    hash,
    lines: lines.slice(at, at + TOKENS),
  }));
}

/**
 * Returns the labels of a source text.
 *
 * @param names - Further names that keep their text, as the keywords do.
 */
export function goLabels(source: string, names: ReadonlySet<string>): readonly string[] {
  return goTokens(source)
    .filter(counts)
    .map((token) => (names.has(token.text) ? token.text : labelOf(token)));
}

function counts({ kind, text }: GoToken): boolean {
  return kind !== 'comment' && !SEPARATORS.includes(text);
}

function labelOf({ kind, text }: GoToken): string {
  return kind === 'sign' || FIXED.has(text) ? text : kind;
}
