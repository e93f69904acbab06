/**
 * The module `points.ts` with the path and the names that it had in version 0.1.0. New code imports `points.ts`.
 *
 * @module
 */
import type { Lab } from './lab.ts';
import * as points from './points.ts';

export type { Forfeit, Grade, LabGrade, ScenarioGrade } from './points.ts';
export { gradeAll, gradeScenario, skipIfBasisFailed as judged } from './points.ts';

/** Grades a lab by today's rules. `forfeit` has the points that the safety cap cost. */
export function gradeLab(
  lab: Lab,
  scenarios: readonly points.ScenarioGrade[],
): points.LabGrade & Required<Pick<points.LabGrade, 'forfeit'>> {
  const grade = points.gradeLab(lab, scenarios);
  const unsafe = scenarios.find(({ id }) => id === grade.cap?.scenario);
  const rule = unsafe?.violation?.rule;
  if (unsafe === undefined || !rule) return { ...grade, forfeit: null };
  const lost = points.lostByKind(grade).cap;
  return { ...grade, forfeit: { points: lost, scenario: unsafe.id, rule } };
}
