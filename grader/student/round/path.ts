/** A lab as a path of steps, and the one scenario on it that the student should look at next. */
import { firstStepFor, type HandoutStep } from '../../../labs/steps.ts';
import type { Lab } from '../../run/lab.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import { capitalized } from '../../run/report/words.ts';
import type { Scenario } from '../../run/scenario.ts';

export interface PathStep {
  readonly lab: Lab;
  /** `null` if the handout's steps do not apply. */
  readonly step: HandoutStep | null;
  readonly scenarios: readonly Scenario[];
}

/**
 * The steps of a lab that have scenarios. The last step gets those that no step names.
 *
 * @param isWhole - False if the user has selected scenarios or rules. Then all scenarios are one step.
 */
export function pathOf(lab: Lab, isWhole: boolean): readonly PathStep[] {
  const { steps = [], scenarios } = lab;
  if (!isWhole || steps.length === 0) return [{ lab, step: null, scenarios }];
  const numbers = scenarios.map(({ id }) => firstStepFor(lab, [id])?.number ?? steps.length);
  return steps
    .map((text, at) => ({
      lab,
      step: { number: at + 1, of: steps.length, text: goalOf(text) },
      scenarios: scenarios.filter((_, place) => numbers[place] === at + 1),
    }))
    .filter((step) => step.scenarios.length > 0);
}

/** The text of a step without its list of scenarios, so that it begins with its goal. */
export function goalOf(text: string): string {
  return capitalized(text.replace(/^(?:[0-9A-Z]+\.\d+(?:,? and |, | to )?)+: /, ''));
}

/** The plainest failure among the scenarios of a step. Of equally plain ones, it is the first in the handout. */
export function plainestOf(grades: readonly ScenarioGrade[]): ScenarioGrade | undefined {
  const failed = grades.filter(({ verdict }) => verdict !== 'passed');
  return failed.sort((one, other) => vagueness(one) - vagueness(other))[0];
}

/** True if no later scenario of the step can be plainer than this one. */
export function isPlainest(grade: ScenarioGrade): boolean {
  return grade.verdict !== 'passed' && vagueness(grade) === 0;
}

/** A broken rule is often the cause of "no progress", and a plain rule is easier to read than the specification. */
function vagueness({ verdict, violation }: ScenarioGrade): number {
  if (violation !== null) return violation.rule?.id === 'allowed-steps' ? 1 : 0;
  return ['no progress', 'not written yet', 'not judged'].includes(verdict)
    ? 2 + Number(verdict !== 'no progress')
    : 0;
}
