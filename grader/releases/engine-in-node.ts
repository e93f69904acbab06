/** The code behind `engine.ts`. */
import * as inProcess from '../grade/local/in-process.ts';
import { loadSubmission } from '../grade/local/load-submission.ts';
import { failureText } from '../report/failure-text.ts';
import type { Lab } from '../run/lab.ts';
import type { Scenario } from '../run/scenario.ts';
import type { LoadedSubmission, ScenarioOutcome } from './engine.ts';

export { serve } from '../grade/worker/serve.ts';

export async function load(
  folder: string,
  options: { readonly confined?: boolean },
): Promise<LoadedSubmission> {
  const loaded = await loadSubmission(folder, options);
  return { folder, play: (lab, scenario) => outcomeOf(lab, scenario, loaded) };
}

function outcomeOf(
  lab: Lab,
  scenario: Scenario,
  loaded: inProcess.LoadedSubmission,
): ScenarioOutcome {
  const grade = inProcess.playScenario(lab, scenario, loaded);
  const { failure: result } = grade;
  if (result === null) return { grade, failed: null };
  // The scenario need not be one of the lab's own.
  const own = { ...lab, scenarios: [scenario, ...lab.scenarios] };
  const { details, whole } = inProcess.describeFailure({ scenario: grade, result }, own, loaded);
  const recording = result.verdict === 'not written yet' ? null : whole;
  const broken = result.rule === null ? null : { rule: result.rule.id, kind: scenario.kind };
  const report = (specification: readonly string[] = []): string =>
    failureText({ ...details, specification }).join('\n');
  return { grade, failed: { recording, broken, report } };
}
