/** A course with its labs. It scores stored results without playing again, because they have the passed seeds. */
import type { Lab } from '../../run/lab.ts';
import {
  earnedBy,
  type Grade,
  gradeAll,
  gradeLab,
  type LabGrade,
  type ScenarioGrade,
  worth,
} from '../../run/points.ts';
import { applyCourse, changesPoints, pointsIn } from './apply.ts';
import { type Course, CourseError, type CourseLab } from './course.ts';

/** The points of a whole lab with the weight 1. */
const LAB_POINTS = 100;

/** False for a grading with `--scenario`, which lacks scenarios on purpose and has fewer points. */
export function isWholeLab({ points, weight = 1 }: LabGrade): boolean {
  return points >= Math.round(10 * LAB_POINTS * weight) / 10;
}

export class AppliedCourse {
  readonly course: Course;
  /** See the constructor. */
  readonly known: readonly Lab[];
  /** See `applyCourse`. */
  readonly labs: readonly Lab[];

  /** @param known - All labs of the kit, with the private scenarios of the course. */
  constructor(course: Course, known: readonly Lab[]) {
    this.course = course;
    this.known = known;
    this.labs = applyCourse(course, known);
  }

  /**
   * Returns the grade that the course gives, without the labs that do not count.
   *
   * @param where - The place of the results, for error messages.
   * @throws CourseError if a scenario counts but was not played, or if none of the labs counts.
   */
  rescore(grade: Grade, where: string): Grade {
    const labs = grade.labs.flatMap((stored) => {
      const rules = this.course.labs.find(({ id }) => id === stored.id);
      const lab = this.labs.find(({ id }) => id === stored.id);
      if (rules === undefined || lab === undefined) return [];
      // Only results of the releases before 0.4.0 do not name their Node.js.
      if (grade.node === null) return [this.#ofEarlierKit(stored, rules, where)];
      const points = new Map(lab.scenarios.map(({ id, points }) => [id, points]));
      this.#refuseUnplayed(stored, [...points.keys()], where);
      return [regraded(stored, lab, points)];
    });
    if (labs.length > 0)
      return gradeAll(grade.submission, grade.firstSeed, labs, grade.node, grade.go);
    const ids = grade.labs.map(({ id }) => id).join(', ');
    throw new CourseError(
      `${where} has only lab ${ids}, which does not count in ${this.course.file}.`,
    );
  }

  /** An earlier kit had other scenarios and points, so the weights multiply the stored points. */
  #ofEarlierKit(stored: LabGrade, rules: CourseLab, where: string): LabGrade {
    const title = rules.title ?? stored.title;
    const lab = this.labs.find(({ id }) => id === stored.id);
    const isAsGraded = stored.basePoints === undefined && !changesPoints(this.course, rules);
    if (lab === undefined || isAsGraded) return { ...stored, title };
    const basePoints =
      stored.basePoints ?? Object.fromEntries(stored.scenarios.map((one) => [one.id, one.points]));
    const base = Object.entries(basePoints).map(([id, points]) => ({ id, points }));
    const points = pointsIn({ ...rules, withheld: 0 }, base);
    const hidden = lab.scenarios.filter(({ isPrivate }) => isPrivate).map(({ id }) => id);
    this.#refuseUnplayed(stored, [...points.keys(), ...hidden], where);
    const graded = { ...regraded(stored, lab, points), title, basePoints };
    const keepsForfeit = stored.forfeit !== undefined && this.course.safetyCap === null;
    return keepsForfeit ? withForfeit(graded) : graded;
  }

  /** A grading with `--scenario` lacks scenarios on purpose, and has fewer points. It must still have one. */
  #refuseUnplayed(stored: LabGrade, counting: readonly string[], where: string): void {
    const missing = counting.filter((id) => stored.scenarios.every((one) => one.id !== id));
    if (missing.length === 0 || (!isWholeLab(stored) && missing.length < counting.length)) return;
    const named = missing.length > 5 ? [...missing.slice(0, 5), 'and others'] : missing;
    throw new CourseError(
      `${where} has no result for ${named.join(', ')}, which ${this.course.file} counts. Grade again with this course, or drop what was not played.`,
    );
  }
}

function regraded(stored: LabGrade, lab: Lab, points: ReadonlyMap<string, number>): LabGrade {
  const scenarios = stored.scenarios.flatMap((grade): ScenarioGrade[] => {
    const share = points.get(grade.id);
    return share === undefined ? [] : [worth(share, grade)];
  });
  return gradeLab(lab, scenarios);
}

/** The rule of version 0.1.0: a broken safety rule costs the points of all safety scenarios. */
function withForfeit(lab: LabGrade): LabGrade {
  const unsafe = lab.scenarios.find(({ id }) => id === lab.cap?.scenario);
  const rule = unsafe?.violation?.rule;
  if (unsafe === undefined || !rule) return { ...lab, forfeit: null };
  const points = earnedBy(lab.scenarios.filter(({ kind }) => kind === 'safety'));
  const earned = earnedBy(lab.scenarios.filter(({ kind }) => kind !== 'safety'));
  return { ...lab, earned, cap: null, forfeit: { points, scenario: unsafe.id, rule } };
}
