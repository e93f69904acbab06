/**
 * Thrown for a submission that cannot run at all: no `raft.ts`, a syntax error, a forbidden import, a missing
 * handler.
 */
import { shortened } from '../base/text/shortened.ts';
import { type LoadProblem, type RunResult, resultWithoutRun } from './verdict.ts';

/** The message tells the student what is wrong and what to do. It starts with `where` if that is known. */
export class SubmissionError extends Error {
  override readonly name = 'SubmissionError';
  /** The message without the location. */
  readonly text: string;
  /** The location in the submission, such as `election.ts:42`. */
  readonly where: string | null;
  /** The verdict for every run. */
  readonly verdict: 'crashed' | 'forbidden';
  readonly problems: readonly LoadProblem[];

  /** @param problems - The single errors, if the text has several. */
  constructor(
    text: string,
    where: string | null = null,
    verdict: 'crashed' | 'forbidden' = 'crashed',
    problems: readonly LoadProblem[] = [problemAt(where, text)],
  ) {
    super(shortened(where === null ? text : `${where}: ${text}`));
    this.text = text;
    this.where = where;
    this.verdict = verdict;
    this.problems = problems;
  }
}

/** @param where - A file, or a file and a line, such as `election.ts:42`. */
export function problemAt(where: string | null, text: string): LoadProblem {
  if (where === null) return { message: shortened(text) };
  const [, file, line] = /^(.+?):(\d+)\b/.exec(where) ?? [];
  if (file === undefined)
    return { file: shortened(where), message: shortened(`${where}: ${text}`) };
  return { file: shortened(file), line: Number(line), message: shortened(text) };
}

/** The result of a run of code that cannot be loaded. */
export function resultOfLoadError(
  run: Pick<RunResult, 'scenario' | 'seed'>,
  { verdict, message, problems }: SubmissionError,
): RunResult {
  return { ...resultWithoutRun(run, verdict, message), problems };
}

/** Restores the error from the result of {@link resultOfLoadError}; `null` for any other result. */
export function loadErrorIn({ text, problems }: RunResult): SubmissionError | null {
  if (problems === undefined) return null;
  const [first] = problems;
  const hasOneLine = problems.length === 1 && first?.line !== undefined;
  return hasOneLine
    ? new SubmissionError(first.message, `${first.file}:${first.line}`)
    : new SubmissionError(text);
}
