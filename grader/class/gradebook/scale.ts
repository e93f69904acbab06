/** Scales the points of labs to those of a gradebook's column or of an assignment. */
import type { PointsAtStake } from './late/late-policy.ts';

/** Returns the grade with two decimals. */
export function scaledGrade({ points, possible }: PointsAtStake, maximum: number): number {
  // `|| 1` avoids a division by zero if the labs are worth no points.
  return Math.round((100 * maximum * points) / (possible || 1)) / 100;
}
