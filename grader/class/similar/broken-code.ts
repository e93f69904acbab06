/** Reads as much as possible of a file with a syntax error, so that one stray bracket does not hide a copy. */
import { type SyntaxRun, syntaxRuns } from '../../sandbox/files/code-fingerprint.ts';

/** Matches the place before a declaration at the top level, which begins in the first column. */
const BEFORE_DECLARATION = /^(?=(?:export|import|function|const|let|class|type|interface)\b)/m;
/** A file is halved at most this often. */
const HALVINGS_MAX = 7;

/** Returns the runs of a text. If it does not parse, returns those of the declarations that do. */
export function tolerantRuns(text: string): Promise<readonly SyntaxRun[]> {
  return runsOfDeclarations(text.split(BEFORE_DECLARATION), HALVINGS_MAX);
}

async function runsOfDeclarations(
  declarations: readonly string[],
  halvings: number,
): Promise<readonly SyntaxRun[]> {
  const text = declarations.join('');
  const runs = await syntaxRuns(text);
  if (runs !== null) return runs;
  if (declarations.length === 1 || halvings === 0) return runsWithRepairedEnd(text);
  const middle = Math.floor(declarations.length / 2);
  const [first, second] = [declarations.slice(0, middle), declarations.slice(middle)];
  const linesBefore = first.join('').split('\n').length - 1;
  const earlier = await runsOfDeclarations(first, halvings - 1);
  const later = await runsOfDeclarations(second, halvings - 1);
  return [
    ...earlier,
    ...later.map(({ hash, lines }) => ({ hash, lines: lines.map((line) => linesBefore + line) })),
  ];
}

/** Tries a text with one closing brace fewer, and with one more. */
async function runsWithRepairedEnd(text: string): Promise<readonly SyntaxRun[]> {
  const shorter = text.replace(/\}(?=[^}]*$)/, '');
  return (await syntaxRuns(shorter)) ?? (await syntaxRuns(`${text}}`)) ?? [];
}
