/** Decides for each generated mutant whether the grade catches it, and whether a survivor is wrong. */

import { type Bundle, bundle, UnusedEdit } from '../../grade/sandbox/bundle.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Variant } from '../mutant.ts';
import { codeOf, folderOf } from '../mutation-test.ts';
import type { GeneratedMutant } from './generate.ts';
import {
  mapInProcesses,
  type TrialProcess,
  type TrialProcessOptions,
  type TrialResult,
} from './trial-process.ts';
import { type MutantTrial, stagesOf, type TrialOutcome, type TrialStage } from './trials.ts';

/** A mutant is `unrefuted` if it passes all trials, and `unjudged` after a fault of the kit or the machine. */
export type MutantOutcome = TrialOutcome | 'unrefuted' | 'unjudged';

export interface GeneratedResult {
  readonly mutant: GeneratedMutant;
  readonly outcome: MutantOutcome;
  /** The failure that decided the outcome; empty if there is none. */
  readonly text: string;
}

export interface OutcomeOptions extends TrialProcessOptions {
  /** Default: {@link stagesOf}. */
  stages?(host: Variant): readonly TrialStage[];
  /** Called with each result as soon as it is known. */
  onResult?(result: GeneratedResult): void;
}

/** Returns the results in the order of the mutants. */
export function outcomesOf(
  mutants: readonly GeneratedMutant[],
  options: OutcomeOptions,
): Promise<readonly GeneratedResult[]> {
  const { stages = stagesOf, onResult } = options;
  const controls = new HostControls();
  const decide = async (mutant: GeneratedMutant, player: TrialProcess) => {
    const outcome = await outcomeOf(mutant, { stages: stages(mutant.host), player, controls });
    const result = { mutant, ...outcome };
    onResult?.(result);
    return result;
  };
  return mapInProcesses(mutants, decide, options);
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
    code = await mutantCode(mutant);
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    return { outcome: 'unloadable', text: error.message };
  }
  for (const { outcome, trials } of stages) {
    for (const trial of trials) {
      const result = await player.play(code, trial);
      if (result.kind === 'passed') continue;
      if (result.kind === 'fault') return { outcome: 'unjudged', text: result.text };
      const control = await controls.resultOf(mutant.host, trial, player);
      if (control.kind === 'passed') return { outcome, text: result.text };
      return { outcome: 'unjudged', text: `the unchanged host fails too: ${control.text}` };
    }
  }
  return { outcome: 'unrefuted', text: '' };
}

async function mutantCode({ host, edit }: GeneratedMutant): Promise<Bundle> {
  const folder = folderOf(host);
  // A change can leave no import of `assert.ts`. The bundler then refuses the edit that switches assertions off.
  return bundle(folder, { edits: [...host.edits, edit] }).catch((error: unknown) => {
    if (!(error instanceof UnusedEdit)) throw error;
    return bundle(folder, { edits: [edit] });
  });
}

/** The results of the unchanged hosts. A failure says something about a mutant only if its host passes that trial. */
class HostControls {
  readonly #known = new Map<string, Promise<TrialResult>>();

  resultOf(host: Variant, trial: MutantTrial, player: TrialProcess): Promise<TrialResult> {
    const key = JSON.stringify([host.id, trial]);
    const result = this.#known.get(key) ?? codeOf(host).then((code) => player.play(code, trial));
    this.#known.set(key, result);
    return result;
  }
}
