/** Finds the submissions that lost points for runs which were killed, or never began. */
import type { Results } from '../grade/formats/results.ts';

export const CUT_SHORT = 'not played to its end';

export function isCutShort({ labs }: Pick<Results, 'labs'>): boolean {
  return labs.flatMap(({ scenarios }) => scenarios).some((one) => one.isCutShort);
}
