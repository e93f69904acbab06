/** Measures the search: each hand-written mutant meets the search of its lab, and no scenario. */
import { labOf } from '../labs.ts';
import type { Mutant } from '../mutant.ts';
import { codeOf } from '../mutation-test.ts';
import { mapInProcesses, type TrialProcess, type TrialProcessOptions } from './trial-process.ts';
import { defaultSeeds, hasSearch } from './trials.ts';

export interface SearchedMutant {
  readonly mutant: Mutant;
  /** `null` if the search finds nothing. */
  readonly finding: string | null;
}

/** Searches with the budget and the seeds of a grade. Returns the results in the order of the mutants. */
export function searchAlone(
  mutants: readonly Mutant[],
  options: TrialProcessOptions & { onResult?(result: SearchedMutant): void },
): Promise<readonly SearchedMutant[]> {
  const searchOne = async (mutant: Mutant, player: TrialProcess): Promise<SearchedMutant> => {
    const result = { mutant, finding: await findingOf(mutant, player) };
    options.onResult?.(result);
    return result;
  };
  return mapInProcesses(mutants, searchOne, options);
}

async function findingOf(mutant: Mutant, player: TrialProcess): Promise<string | null> {
  const code = await codeOf(mutant);
  for (const scenario of labOf(mutant).scenarios.filter(hasSearch)) {
    const seeds = defaultSeeds(scenario);
    const result = await player.play(code, {
      kind: 'search',
      scenario: scenario.id,
      seeds,
      times: 1,
    });
    if (result.kind === 'fault') throw new Error(`${mutant.id}: ${result.text}`);
    if (result.kind === 'failed') return result.text;
  }
  return null;
}

/** One line for one mutant. */
export function searchedLine({ mutant, finding }: SearchedMutant): string {
  const name = `${finding === null ? 'missed' : 'caught'} ${mutant.lab} ${mutant.id}`;
  return finding === null ? name : `${name.padEnd(56)} ${finding}`.slice(0, 200);
}

/** The number of caught mutants in each lab, and in all. */
export function searchedSummary(results: readonly SearchedMutant[]): readonly string[] {
  const share = (some: readonly SearchedMutant[]): string =>
    `${some.filter(({ finding }) => finding !== null).length} of ${some.length}`;
  const labs = [...new Set(results.map(({ mutant }) => mutant.lab))];
  return [
    ...labs.map((lab) => `${lab}: ${share(results.filter(({ mutant }) => mutant.lab === lab))}`),
    `The search alone catches ${share(results)} mutants.`,
  ];
}
