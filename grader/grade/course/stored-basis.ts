/**
 * Keeps the meaning of "not judged" in a stored grade, when a course file changes its points.
 *
 * The kit that stored the grade may have had other rules than `run/basis.ts`. For example, a grade of lab 2B can name
 * 2A.1 as its `failedBasis`. Today's rules would give these points back, but a stored grade must not change with the kit.
 */
import { judgeScenario } from '../../run/basis.ts';
import type { Lab } from '../../run/lab.ts';
import { type ScenarioGrade, worth } from '../../run/points.ts';

/**
 * Returns the stored grade of a scenario as it counts in a course. It is judged again only if the course has removed
 * the basic scenario that it names, which a course can do with {@link Lab.droppableBasis}.
 *
 * @param lab - The lab in the course, with the `basis` of the stored grade.
 * @param grades - The stored grades of the scenarios that the course runs.
 */
export function judgeStored(
  lab: Lab,
  stored: ScenarioGrade,
  grades: readonly ScenarioGrade[],
): ScenarioGrade {
  const cause = stored.failedBasis;
  if (cause === undefined || !isRemoved(lab, cause)) return stored;
  return judgeScenario(lab, restoreOwnGrade(stored), grades);
}

/** True if the course no longer runs a basic scenario. */
function isRemoved({ droppableBasis = [], scenarios }: Lab, basic: string): boolean {
  return droppableBasis.includes(basic) && !scenarios.some(({ id }) => id === basic);
}

/** Returns the grade that a scenario has earned by its own runs, before a basic scenario cost it its points. */
function restoreOwnGrade(stored: ScenarioGrade): ScenarioGrade {
  const { failedBasis: _, ownFailure, ...grade } = stored;
  const hasPassed = grade.passed === grade.seeds;
  const failure = hasPassed ? null : (ownFailure ?? grade.failure);
  return worth(grade.points, { ...grade, failure, verdict: failure?.verdict ?? 'passed' });
}
