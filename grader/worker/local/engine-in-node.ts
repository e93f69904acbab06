/**
 * Implements the functions of release 0.1.0 that load a submission and play a scenario in this process.
 *
 * `run/compat/engine.ts` exports them. Browsers load that file too, so it imports this one, which needs Node.js, only
 * when such a function is called.
 */
import { judged } from '../../formal/conformance/judged-scenario.ts';
import type { LoadedSubmission, ScenarioOutcome } from '../../run/compat/engine.ts';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { failureText, inFull } from '../../run/report/failure-text.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Recorded } from '../../trace/lines.ts';
import { quietly } from '../console.ts';
import * as inProcess from './in-process.ts';
import { loadSubmission } from './load-submission.ts';

export { serve } from '../serve.ts';

export async function load(
  folder: string,
  options: { readonly confined?: boolean },
): Promise<LoadedSubmission> {
  const loaded = await loadSubmission(folder, options);
  return { folder, play: (lab, scenario) => playAndDescribe(lab, scenario, loaded) };
}

function playAndDescribe(
  lab: Lab,
  scenario: Scenario,
  loaded: inProcess.LoadedSubmission,
): ScenarioOutcome {
  const grade = inProcess.playScenario(lab, scenario, loaded);
  const { failure: result } = grade;
  if (result === null) return { grade, failed: null };
  // The scenario need not be one of the lab's own.
  const labWithScenario = { ...lab, scenarios: [scenario, ...lab.scenarios] };
  const { details } = inProcess.describeFailure(
    { scenario: grade, result },
    labWithScenario,
    loaded,
  );
  const recording =
    result.verdict === 'not written yet' ? null : recordRun(lab, scenario, loaded, result.seed);
  const broken = result.rule === null ? null : { rule: result.rule.id, kind: scenario.kind };
  const report = (specification: readonly string[] = []): string =>
    failureText(inFull({ ...details, specification })).join('\n');
  return { grade, failed: { recording, broken, report } };
}

/**
 * Plays a seed again, and returns its whole run. The trace in a description would not do, because it has a size limit.
 */
function recordRun(
  lab: Lab,
  scenario: Scenario,
  { subject, specification }: inProcess.LoadedSubmission,
  seed: number,
): Recorded | null {
  const run = { ...judged(lab, scenario, specification), subject, seed, record: true };
  const ended = quietly(() => play(run));
  return ended.recording && { ...ended.recording, ended };
}
