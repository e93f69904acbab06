/** The error for a submission in which the grader finds no Raft. */
import { visible } from '../../base/text/visible.ts';
import { SubmissionError } from '../../run/submission-error.ts';

export class UnreadableError extends SubmissionError {
  /** A few words for the summary of a class, such as "no raft.ts". */
  readonly reason: string;

  /** @param where - The file or archive with the problem, if there is one. */
  constructor(
    reason: string,
    text: string,
    where: string | null = null,
    verdict: 'crashed' | 'forbidden' = 'crashed',
  ) {
    super(text, where, verdict);
    this.reason = reason;
  }
}

/** A name from a submission, short and on one line. */
export function shownName(text: string): string {
  return visible(text.slice(0, 200)).replaceAll('\n', '\uFFFD');
}

/** For `catch`: returns an {@link UnreadableError}, and throws any other error again. */
export function asValue(error: unknown): UnreadableError {
  if (error instanceof UnreadableError) return error;
  throw error;
}
