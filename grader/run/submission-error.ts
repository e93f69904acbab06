/**
 * Thrown for a submission that cannot run at all: no `raft.ts`, a syntax error, a forbidden import, a missing
 * handler.
 */
import { shortened } from '../base/shortened.ts';

/** The message tells the student what is wrong and what to do. It starts with `where` if that is known. */
export class SubmissionError extends Error {
  override readonly name = 'SubmissionError';
  /** The message without the location. */
  readonly text: string;
  /** The location in the submission, such as `election.ts:42`. */
  readonly where: string | null;
  /** The verdict for every run. */
  readonly verdict: 'crashed' | 'forbidden';

  constructor(
    text: string,
    where: string | null = null,
    verdict: 'crashed' | 'forbidden' = 'crashed',
  ) {
    super(shortened(where === null ? text : `${where}: ${text}`));
    this.text = text;
    this.where = where;
    this.verdict = verdict;
  }
}
