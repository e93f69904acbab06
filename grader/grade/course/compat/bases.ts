/**
 * Prepares the grades of earlier releases for a course file, which needs the `base` of each lab.
 *
 * Releases 0.4.0 and 0.5.0 stored no base, so it is looked up in `released-labs.ts`. Releases before 0.4.0 had no course
 * files. Their grades keep their titles, have no withheld points, and change only if the course changes points.
 */
import type { Grade, LabBase, LabGrade } from '../../../run/points.ts';
import { changesPoints } from '../apply.ts';
import type { Course, CourseLab } from '../course.ts';
import { pointsOf, type Rescoring } from '../rescoring.ts';
import { releasedBase, releasedBases } from './released-labs.ts';

/** Only results of the releases before 0.4.0 do not name their Node.js. */
export function isBeforeCourses(grade: Grade): boolean {
  return grade.node === null;
}

/** Returns the rules and the lab as they apply to a stored grade. */
export function adaptToStored(stored: LabGrade, of: Rescoring): Rescoring {
  if (!of.isBeforeCourses) return of;
  return { ...of, rules: { ...of.rules, withheld: 0 }, lab: { ...of.lab, title: stored.title } };
}

/** True for a grade that no course has rescored yet, and that this course leaves as it is. */
export function staysAsGraded(stored: LabGrade, of: Rescoring, course: Course): boolean {
  const isAsGraded = of.isBeforeCourses && (stored.base ?? stored.basePoints) === undefined;
  return isAsGraded && !changesPoints(course, of.rules);
}

/**
 * Returns the lab as it was graded. Results of 0.4.0 and 0.5.0 have the same format, so their points tell them apart,
 * or else the manifest.
 * Results of no known release have only their own points.
 */
export function baseOf(stored: LabGrade, of: Rescoring): LabBase {
  if (stored.base !== undefined) return stored.base;
  const { weight = 1, scenarios } = stored;
  const released = of.isBeforeCourses ? [] : [...releasedBases(stored, 2)];
  if (of.kit === '0.5.0') released.reverse();
  const explainedBy = (rules: CourseLab): LabBase | undefined =>
    released.find((base) => {
      const points = pointsOf(base, rules, of.lab);
      return scenarios.every((one) => points.get(one.id) === one.points);
    });
  const open = scenarios.filter(({ isPrivate }) => !isPrivate);
  const own = Object.fromEntries(open.map(({ id, points }) => [id, points / weight]));
  return (
    explainedBy(of.rules) ??
    explainedBy({ ...of.rules, weight, weights: {}, drop: [] }) ??
    released[0] ??
    releasedBase(stored.id, stored.basePoints ?? own)
  );
}
