/** The inputs of rescoring, which gives the stored grade of a lab the points of a course (`rescore-lab.ts`). */
import type { Lab } from '../../run/lab.ts';
import type { LabBase, LabGrade } from '../../run/points.ts';
import { pointsIn } from './apply.ts';
import type { CourseLab } from './course.ts';

/** The points of each scenario, by its id. */
export type Points = ReadonlyMap<string, number>;

export interface Rescoring {
  /** The part of the course file about this lab. */
  readonly rules: CourseLab;
  /** Today's lab, with the private scenarios of the course. */
  readonly lab: Lab;
}

/**
 * Returns the points that a course gives to each scenario. The public scenarios come from `base`, which is the lab as
 * the kit that graded had it. The private ones come from today's lab.
 */
export function pointsOf(base: LabBase, { rules, lab }: Rescoring): Points {
  const publicOnes = Object.entries(base.points).map(([id, points]) => ({ id, points }));
  const privateOnes = lab.scenarios.filter(({ isPrivate }) => isPrivate);
  const withheld = base.isAllPublic ? 0 : rules.withheld;
  return pointsIn({ ...rules, withheld }, [...publicOnes, ...privateOnes], base.practice);
}

/** Returns the base of a stored grade. Of several possible ones, it chooses the first that gives the stored points. */
export function chooseBase(stored: LabGrade, { rules, lab }: Rescoring): LabBase {
  const { otherPoints, ...base } = stored.base;
  if (otherPoints === undefined) return base;
  const possible = [base.points, ...otherPoints].map((points) => ({ ...base, points }));
  const findFitting = (gradedWith: CourseLab): LabBase | undefined =>
    possible.find((candidate) => {
      const points = pointsOf(candidate, { rules: gradedWith, lab });
      return stored.scenarios.every((one) => points.get(one.id) === one.points);
    });
  // The grading may have used this course, or one that only weighted the whole lab.
  const onlyLabWeight = { ...rules, weight: stored.weight ?? 1, weights: {}, drop: [] };
  return findFitting(rules) ?? findFitting(onlyLabWeight) ?? base;
}
