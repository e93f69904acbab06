/** Decides for each generated mutant whether the grade catches it, and whether a survivor is wrong. */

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
 * A mutant is `cleared` if it survives the grade and has a verdict, `unrefuted` if it has none and passes all trials, and
 * `unjudged` after a fault of the kit or the machine.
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
  for (const host of new Set(mutants.map((one) => one.host))) {
    const own = mutants.filter((one) => one.host === host);
    const stagesFor = await probedStages(own, stages(host), options);
    const decide = async (mutant: GeneratedMutant, player: TrialProcess): Promise<void> => {
      const outcome = await outcomeOf(mutant, { stages: stagesFor(mutant), player, controls });
      results.set(mutant, { mutant, ...outcome });
      onResult?.({ mutant, ...outcome });
    };
    await mapInProcesses(own, decide, options);
  }
  return mutants.flatMap((mutant) => results.get(mutant) ?? []);
}

/**
 * Plays the grade of one host with the probes of its mutants. Returns the stages of a mutant, without the runs in which
 * it changes no value. The runs with the same seed are sorted by their cost.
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
    // If the run fails, each mutant plays it.
    seen.set(run, result.kind === 'passed' ? result : {});
    options.onProbed?.(host, seen.size, runs.length);
  };
  await mapInProcesses(runs, probe, options);
  const seed = (trial: MutantTrial): number =>
    trial.kind === 'scenario' ? (trial.seeds[0] ?? 0) : 0;
  const events = (trial: MutantTrial): number => seen.get(trial)?.events ?? 0;
  return (mutant) => {
    const id = probed.indexOf(mutant);
    return stages.map(({ outcome, trials }) => ({
      outcome,
      trials: trials
        .filter((trial) => id === -1 || (seen.get(trial)?.hits?.includes(id) ?? true))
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
  const isCleared = (verdictOn(mutant)?.verdict ?? 'harmful') !== 'harmful';
  for (const { outcome, trials } of stages) {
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
  // A change can leave no import of `assert.ts`. The bundler then refuses the edit that switches assertions off.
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
