/** The inputs for giving a stored grade the points of a course. */
import type { Lab } from '../../run/lab.ts';
import type { LabBase } from '../../run/points.ts';
import { pointsIn } from './apply.ts';
import type { CourseLab } from './course.ts';

/** The points of each scenario, by its id. */
export type Points = ReadonlyMap<string, number>;

export interface Rescoring {
  readonly rules: CourseLab;
  /** Today's lab, with the private scenarios of the course. */
  readonly lab: Lab;
  /** The version in the manifest, if there is one. A regrade can have kept the results of an earlier one. */
  readonly kit: string | undefined;
  /** See `compat/bases.ts`. */
  readonly isBeforeCourses: boolean;
}

/** The points that a course gives to the scenarios of a base, and to the private scenarios of today's lab. */
export function pointsOf(base: LabBase, rules: CourseLab, { scenarios }: Lab): Points {
  const open = Object.entries(base.points).map(([id, points]) => ({ id, points }));
  return pointsIn(rules, [...open, ...scenarios.filter(({ isPrivate }) => isPrivate)]);
}
