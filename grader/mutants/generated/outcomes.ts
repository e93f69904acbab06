/**
 * Decides for each generated mutant whether the grade catches it, and whether a survivor is wrong.
 *
 * A mutant is a small change to correct code, its host. It goes through stages of trials, which are single tests such
 * as one run (`trials.ts`). The first trial that it fails decides its outcome. A survivor can have a verdict in
 * `verdicts.json`, which says whether its change is harmless.
 */

import { RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type Bundle, bundle, type Edit, UnusedEdit } from '../../sandbox/compile/bundle.ts';
import type { Variant } from '../mutant.ts';
import { folderOf } from '../mutation-test.ts';
import { isService } from '../services.ts';
import type { GeneratedMutant } from './generate.ts';
import { probeEdits } from './probes.ts';
import {
  mapInProcesses,
  type TrialProcess,
  type TrialProcessOptions,
  type TrialResult,
} from './trial-process.ts';
import { type MutantTrial, stagesOf, type TrialOutcome, type TrialStage } from './trials.ts';
import { verdictOn } from './verdicts.ts';

/**
 * The outcome of the stage in which a mutant fails, or else:
 *
 * - `cleared`: it survives the grade, and its verdict says that it is equivalent or harmless.
 * - `unrefuted`: it passes all trials, and no verdict clears it.
 * - `unjudged`: the kit or the machine had a fault, or the host fails the same trial.
 */
export type MutantOutcome = TrialOutcome | 'cleared' | 'unrefuted' | 'unjudged';

export interface GeneratedResult {
  readonly mutant: GeneratedMutant;
  readonly outcome: MutantOutcome;
  /** The failure that decided the outcome, or a remark on a survivor. */
  readonly text: string;
}

export interface OutcomeOptions extends TrialProcessOptions {
  /** Default: {@link stagesOf}. */
  stages?(host: Variant): readonly TrialStage[];
  /** Called after each run with probes. */
  onProbed?(host: Variant, done: number, total: number): void;
  /** Called with each result as soon as it is known. */
  onResult?(result: GeneratedResult): void;
}

/** Returns the results in the order of the mutants. */
export async function outcomesOf(
  mutants: readonly GeneratedMutant[],
  options: OutcomeOptions,
): Promise<readonly GeneratedResult[]> {
  const { stages = stagesOf, onResult } = options;
  const controls = new HostControls();
  const results = new Map<GeneratedMutant, GeneratedResult>();
  for (const host of new Set(mutants.map((mutant) => mutant.host))) {
    const ofHost = mutants.filter((mutant) => mutant.host === host);
    const stagesFor = await probedStages(ofHost, stages(host), options);
    const decide = async (mutant: GeneratedMutant, player: TrialProcess): Promise<void> => {
      const outcome = await outcomeOf(mutant, { stages: stagesFor(mutant), player, controls });
      results.set(mutant, { mutant, ...outcome });
      onResult?.({ mutant, ...outcome });
    };
    await mapInProcesses(ofHost, decide, options);
  }
  return mutants.flatMap((mutant) => results.get(mutant) ?? []);
}

/**
 * Saves runs for the mutants of state fields. It plays the grade of their host once, with a probe for each mutant. The
 * probe tells whether the mutant would have changed a value in that run. If not, the mutant need not play the run.
 *
 * Returns a function that gives the stages of a mutant without those runs. The rest are sorted by seed, and then the
 * cheapest come first.
 */
async function probedStages(
  mutants: readonly GeneratedMutant[],
  stages: readonly TrialStage[],
  options: OutcomeOptions,
): Promise<(mutant: GeneratedMutant) => readonly TrialStage[]> {
  const probed = mutants.filter(({ field }) => field !== undefined);
  const host = probed[0]?.host;
  if (host === undefined) return () => stages;
  const code = await changedCode(host, probeEdits(probed));
  const runs = gradeOf(stages);
  const seen = new Map<
    MutantTrial,
    { readonly events?: number; readonly hits?: readonly number[] }
  >();
  const probe = async (run: MutantTrial, player: TrialProcess): Promise<void> => {
    const result = await player.play(code, run);
    // If the host fails the run, the probes tell nothing. Without `hits`, each mutant plays it.
    seen.set(run, result.kind === 'passed' ? result : {});
    options.onProbed?.(host, seen.size, runs.length);
  };
  await mapInProcesses(runs, probe, options);
  const seed = (trial: MutantTrial): number =>
    trial.kind === 'scenario' ? (trial.seeds[0] ?? 0) : 0;
  const events = (trial: MutantTrial): number => seen.get(trial)?.events ?? 0;
  return (mutant) => {
    const probeNumber = probed.indexOf(mutant);
    const mayChange = (trial: MutantTrial): boolean => {
      const hits = seen.get(trial)?.hits;
      // A mutant without a probe may change any trial, and a trial without `hits` may be changed by any mutant.
      return probeNumber === -1 || hits === undefined || hits.includes(probeNumber);
    };
    return stages.map(({ outcome, trials }) => ({
      outcome,
      trials: trials
        .filter(mayChange)
        .sort((one, other) => seed(one) - seed(other) || events(one) - events(other)),
    }));
  };
}

interface OutcomeTools {
  readonly stages: readonly TrialStage[];
  readonly player: TrialProcess;
  readonly controls: HostControls;
}

async function outcomeOf(
  mutant: GeneratedMutant,
  { stages, player, controls }: OutcomeTools,
): Promise<Omit<GeneratedResult, 'mutant'>> {
  let code: Bundle;
  try {
    code = await changedCode(mutant.host, [mutant.edit]);
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    return { outcome: 'unloadable', text: error.message };
  }
  const known = verdictOn(mutant);
  const isCleared = known !== undefined && known.verdict !== 'harmful';
  for (const { outcome, trials } of stages) {
    // The grade ends before the stage `earlier`. A survivor that is known to be harmless skips the rest.
    if (outcome === 'earlier' && isCleared) return { outcome: 'cleared', text: '' };
    for (const trial of trials) {
      const result = await player.play(code, trial);
      if (result.kind === 'passed') continue;
      if (result.kind === 'fault') return { outcome: 'unjudged', text: result.text };
      const control = await controls.resultOf(mutant.host, trial, player);
      if (control.kind === 'passed') return { outcome, text: result.text };
      return { outcome: 'unjudged', text: `the unchanged host fails too: ${control.text}` };
    }
  }
  // The probes may have removed all runs of the grade.
  const isPlayed = gradeOf(stages).length > 0;
  return {
    outcome: 'unrefuted',
    text: isPlayed ? '' : 'It changes no value in any run of the labs.',
  };
}

/** The runs of the host's own labs. */
function gradeOf(stages: readonly TrialStage[]): readonly MutantTrial[] {
  return stages.flatMap(({ outcome, trials }) =>
    outcome === 'caught' || outcome === 'searched' ? trials : [],
  );
}

async function changedCode(host: Variant, edits: readonly Edit[]): Promise<Bundle> {
  const [folder, main] = [folderOf(host), isService(host) ? SERVICE_FILE : RAFT_FILE] as const;
  // A change can remove the last use of `assert.ts`. The bundler then refuses the host's edit that switches assertions
  // off, because that file is not bundled. So try again without it.
  return bundle(folder, { main, edits: [...host.edits, ...edits] }).catch((error: unknown) => {
    if (!(error instanceof UnusedEdit)) throw error;
    return bundle(folder, { main, edits });
  });
}

/** The results of the unchanged hosts. A failure says something about a mutant only if its host passes that trial. */
class HostControls {
  readonly #known = new Map<string, Promise<TrialResult>>();

  resultOf(host: Variant, trial: MutantTrial, player: TrialProcess): Promise<TrialResult> {
    const key = JSON.stringify([host.id, trial]);
    const result =
      this.#known.get(key) ?? changedCode(host, []).then((code) => player.play(code, trial));
    this.#known.set(key, result);
    return result;
  }
}
