/** The inputs of rescoring, which gives the stored grade of a lab the points of a course (`rescore-lab.ts`). */
import type { Lab } from '../../run/lab.ts';
import type { LabBase } from '../../run/points.ts';
import { pointsIn } from './apply.ts';
import type { CourseLab } from './course.ts';

/** The points of each scenario, by its id. */
export type Points = ReadonlyMap<string, number>;

export interface Rescoring {
  /** The part of the course file about this lab. */
  readonly rules: CourseLab;
  /** Today's lab, with the private scenarios of the course. */
  readonly lab: Lab;
  /**
   * The version of the kit that the results folder names in its manifest, if it has one. Single grades can be older,
   * because a regrade keeps some results.
   */
  readonly kit: string | undefined;
  /** True if the grade is from a release before 0.4.0, which had no course files. See `compat/bases.ts`. */
  readonly isBeforeCourses: boolean;
}

/**
 * Returns the points that a course gives to each scenario. The public scenarios come from `base`, which is the lab as
 * the kit that graded had it. The private ones come from today's lab.
 */
export function pointsOf(base: LabBase, rules: CourseLab, { scenarios }: Lab): Points {
  const publicOnes = Object.entries(base.points).map(([id, points]) => ({ id, points }));
  return pointsIn(rules, [...publicOnes, ...scenarios.filter(({ isPrivate }) => isPrivate)]);
}
