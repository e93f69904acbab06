/** Names the readers of results. Each of them may see a different amount of the hidden tests. */
import type { Results } from './results.ts';

/** A student before the due date, a student after it, and the staff; see `redact.ts`. */
export const AUDIENCES = ['student', 'after', 'staff'] as const;

export type Audience = (typeof AUDIENCES)[number];

/** True if the tests are hidden from students, that is, if a salt chose the seeds. */
export function isHidden({ firstSeed }: Pick<Results, 'firstSeed'>): boolean {
  return firstSeed === null;
}
