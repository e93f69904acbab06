/** The reason why a student's definition has no value. */
import type { Place } from '../tla/error.ts';

export class Refusal extends Error {
  readonly verdict: 'crashed' | 'forbidden' | 'out of budget' | 'not written yet';
  /** `null` if no single place is at fault. */
  readonly at: Place | null;

  constructor(verdict: Refusal['verdict'], at: Place | null, message: string) {
    super(message);
    this.verdict = verdict;
    this.at = at;
  }
}
