/** The progress in a lab whose points wait for its basic scenario. Until that passes, a student sees steps and no zero. */
import type { Lab } from '../../run/lab.ts';
import { earnedBy, makesNoProgress, type ScenarioGrade } from '../../run/points.ts';
import { passedText, pointsText } from '../../run/report/lab-screen.ts';
import { counted } from '../../run/report/words.ts';
import { pathOf } from './path.ts';
import { gradesOf, isPassed, type LabResults, labGradeOf } from './results.ts';

/** The id of the basic scenario that keeps passed ones from earning points, see `skipIfBasisFailed`. */
export function awaitedScenario(lab: Lab, { labs, grades }: LabResults): string | undefined {
  return labs
    .flatMap((one) => gradesOf(one, { grades }))
    .find((one) => lab.basis.includes(one.id) && makesNoProgress(one))?.id;
}

/** `2 points, once 2A.1 passes`; `null` if none of these scenarios has passed without earning its points. */
export function promisedText(
  lab: Lab,
  part: Pick<Lab, 'scenarios'>,
  results: LabResults,
): string | null {
  const awaited = awaitedScenario(lab, results);
  if (awaited === undefined) return null;
  const { scenarios } = labGradeOf(lab, results);
  const isWaiting = ({ id, verdict }: ScenarioGrade): boolean =>
    verdict === 'passed' && scenarios.some((one) => one.id === id && one.verdict !== 'passed');
  const waiting = gradesOf(part, results).filter(isWaiting);
  if (waiting.length === 0) return null;
  return `${counted(earnedBy(waiting), 'point')}, once ${awaited} passes`;
}

/** The number of steps that pass, and that of all steps. */
export function stepCounts(lab: Lab, results: LabResults): readonly [passed: number, all: number] {
  const steps = pathOf(lab, results.isWhole);
  return [steps.filter((step) => isPassed(step, results)).length, steps.length];
}

/** `1 of 8 steps` */
export function stepsText(lab: Lab, results: LabResults): string {
  const [passed, all] = stepCounts(lab, results);
  return `${passed} of ${counted(all, 'step')}`;
}

/** The passed scenarios of a whole lab, and their worth. */
export function summaryText(lab: Lab, results: LabResults): string {
  const promised = promisedText(lab, lab, results);
  if (promised === null) return pointsText(labGradeOf(lab, results));
  return `${stepsText(lab, results)} and ${passedText(gradesOf(lab, results))} You get ${promised}.`;
}
