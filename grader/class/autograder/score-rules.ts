/** The rules by which an autograder on Gradescope turns the labs' points into the final grade. Its archive has them. */
import { type Course, type CourseLatePolicy, extraCreditOf } from '../../grade/course/course.ts';

export const SCORE_RULES_FILE = 'score.json';

export interface ScoreRules {
  /** The score for all points without extra credit; `null` for the labs' points. */
  readonly points: number | null;
  readonly labs: readonly RulesOfLab[];
  /** The late policy, with only the extensions for these labs; `null` without one. */
  readonly late: Omit<CourseLatePolicy, 'places'> | null;
  /** True if extra credit cannot raise the score above its maximum. */
  readonly isCapped: boolean;
}

interface RulesOfLab {
  readonly id: string;
  readonly due: string | null;
  readonly isExtraCredit: boolean;
}

/** @param ids - The labs that the autograder grades. If there are none, it grades all of the course. */
export function scoreRulesOf(
  course: Course | undefined,
  ids: readonly string[],
  points: number | undefined,
): ScoreRules {
  const extraCredit = extraCreditOf(course);
  const labs = (course?.labs ?? [])
    .filter(({ id }) => ids.length === 0 || ids.includes(id))
    .map(({ id, due }) => ({ id, due, isExtraCredit: extraCredit.includes(id) }));
  const late = course?.late ? forLabs(course.late, labs) : null;
  return { points: points ?? null, labs, late, isCapped: course?.aboveMaximum === 'cap' };
}

/** Leaves out the extensions that an autograder does not need, because they name students. */
function forLabs(
  { places: _, extensions = {}, ...policy }: CourseLatePolicy,
  labs: readonly RulesOfLab[],
): ScoreRules['late'] {
  if (!deductsByItself(policy)) return policy;
  const needed = Object.entries(extensions).filter(
    ([, byLab]) => typeof byLab === 'number' || labs.some(({ id }) => id in byLab),
  );
  return { ...policy, extensions: Object.fromEntries(needed) };
}

/** True if one submission decides its penalty. A budget of late days depends on the other labs. */
export function deductsByItself(late: ScoreRules['late']): boolean {
  return late !== null && late.by === undefined && !late.budgetDays;
}
