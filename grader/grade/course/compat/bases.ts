/**
 * Prepares the grades of earlier releases for rescoring, which gives a stored grade the points of a course file.
 *
 * Rescoring starts from the `base` of a lab: its scenarios and their points in the kit that graded, before a course
 * changed them. Today each grade stores its base. Releases 0.4.0 and 0.5.0 stored none, so this file looks it up in
 * `released-labs.ts`.
 *
 * Releases before 0.4.0 had no course files. Their grades keep their titles, set no points aside for private scenarios
 * (`withheld`), and change only if the course changes points.
 */
import type { Grade, LabBase, LabGrade } from '../../../run/points.ts';
import { changesPoints } from '../apply.ts';
import type { Course, CourseLab } from '../course.ts';
import { pointsOf, type Rescoring } from '../rescoring.ts';
import { releasedBase, releasedBases } from './released-labs.ts';

/** The version of the results file in releases 0.4.0 and 0.5.0. */
const FORMAT_WITHOUT_BASE = 2;

/** True for a grade of a release before 0.4.0. Only these do not name their version of Node.js. */
export function isBeforeCourses(grade: Grade): boolean {
  return grade.node === null;
}

/** Returns the inputs for rescoring a grade. One from before 0.4.0 keeps its title, and has no withheld points. */
export function adaptToStored(stored: LabGrade, rescoring: Rescoring): Rescoring {
  if (!rescoring.isBeforeCourses) return rescoring;
  return {
    ...rescoring,
    rules: { ...rescoring.rules, withheld: 0 },
    lab: { ...rescoring.lab, title: stored.title },
  };
}

/** True for a grade from before 0.4.0 that was never rescored, if this course does not change its points either. */
export function staysAsGraded(stored: LabGrade, rescoring: Rescoring, course: Course): boolean {
  const wasRescored = (stored.base ?? stored.basePoints) !== undefined;
  return rescoring.isBeforeCourses && !wasRescored && !changesPoints(course, rescoring.rules);
}

/**
 * Returns the base of a stored grade: its own, or else the best guess.
 *
 * Releases 0.4.0 and 0.5.0 both wrote format 2, but some of their labs differ. The right base is the one that gives the
 * points which the grade has. A grade that fits no known release takes its own points as its base.
 */
export function baseOf(stored: LabGrade, rescoring: Rescoring): LabBase {
  if (stored.base !== undefined) return stored.base;
  const { weight = 1, scenarios } = stored;
  const released = rescoring.isBeforeCourses ? [] : [...releasedBases(stored, FORMAT_WITHOUT_BASE)];
  // The first candidate wins a tie, so the release that the manifest names goes first.
  if (rescoring.kit === '0.5.0') released.reverse();
  const baseThatFits = (rules: CourseLab): LabBase | undefined =>
    released.find((base) => {
      const points = pointsOf(base, rules, rescoring.lab);
      return scenarios.every((one) => points.get(one.id) === one.points);
    });
  const publicOnes = scenarios.filter(({ isPrivate }) => !isPrivate);
  const storedPoints = Object.fromEntries(
    publicOnes.map(({ id, points }) => [id, points / weight]),
  );
  // The grading may have used this course, or one that only weighted the whole lab.
  const onlyLabWeight = { ...rescoring.rules, weight, weights: {}, drop: [] };
  return (
    baseThatFits(rescoring.rules) ??
    baseThatFits(onlyLabWeight) ??
    released[0] ??
    releasedBase(stored.id, stored.basePoints ?? storedPoints)
  );
}
