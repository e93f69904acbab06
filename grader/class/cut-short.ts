/** Finds the submissions that lost points for runs which were killed, or never began. */
import { isKilled, isNotPlayed } from '../run/verdict.ts';
import type { Results } from './formats/results.ts';

export const CUT_SHORT = 'not played to its end';

export function isCutShort({ labs }: Pick<Results, 'labs'>): boolean {
  // Results before version 3 show only the first failure.
  return labs
    .flatMap(({ scenarios }) => scenarios)
    .some((one) => one.isCutShort || isNotPlayed(one.failure) || isKilled(one.failure));
}
