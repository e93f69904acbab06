/** Measures the search without any scenario: the mutants that it catches, and the correct Rafts that it blames. */
import type { Lab } from '../../run/lab.ts';
import { labOf, labsOf } from '../labs.ts';
import type { TestedRaft } from '../mutant.ts';
import { codeOf } from '../mutation-test.ts';
import { mapInProcesses, type TrialProcess, type TrialProcessOptions } from './trial-process.ts';
import { defaultSeeds } from './trials.ts';

/** A mutant gets the budget of a grade. A correct Raft gets this many steps in each of its labs. */
const VARIANT_STEPS = 1_000_000;

interface RaftInLab {
  readonly raft: TestedRaft;
  readonly lab: Lab;
}

export interface SearchedRaft extends RaftInLab {
  /** `null` if the search finds nothing. */
  readonly finding: string | null;
}

interface SearchAloneOptions extends TrialProcessOptions {
  /** The labs in which correct Rafts are searched. */
  readonly labs: readonly string[];
  onResult?(result: SearchedRaft): void;
}

/** Searches with the seeds of a grade. Returns the results in the order of the Rafts. */
export function searchAlone(
  rafts: readonly TestedRaft[],
  options: SearchAloneOptions,
): Promise<readonly SearchedRaft[]> {
  const cases = rafts.flatMap((raft): RaftInLab[] => {
    if (raft.kind === 'mutant') return [{ raft, lab: labOf(raft) }];
    return labsOf(raft).flatMap((lab) => (options.labs.includes(lab.id) ? [{ raft, lab }] : []));
  });
  const searchOne = async (one: RaftInLab, player: TrialProcess): Promise<SearchedRaft> => {
    const result = { ...one, finding: await findingOf(one, player) };
    options.onResult?.(result);
    return result;
  };
  return mapInProcesses(cases, searchOne, options);
}

async function findingOf({ raft, lab }: RaftInLab, player: TrialProcess): Promise<string | null> {
  const code = await codeOf(raft);
  for (const scenario of lab.scenarios) {
    if (scenario.search === undefined) continue;
    const times = raft.kind === 'mutant' ? 1 : Math.ceil(VARIANT_STEPS / scenario.search.steps);
    const seeds = defaultSeeds(scenario);
    const result = await player.play(code, { kind: 'search', scenario: scenario.id, seeds, times });
    if (result.kind === 'fault') throw new Error(`${raft.id}: ${result.text}`);
    if (result.kind === 'failed') return result.text;
  }
  return null;
}

export function isBlamed({ raft, finding }: SearchedRaft): boolean {
  return raft.kind === 'variant' && finding !== null;
}

/** One line for one Raft in one lab. */
export function searchedLine({ raft, lab, finding }: SearchedRaft): string {
  const [without, found] = raft.kind === 'mutant' ? ['missed', 'caught'] : ['passed', 'BLAMED'];
  const name = `${finding === null ? without : found} ${lab.id} ${raft.id}`;
  return finding === null ? name : `${name.padEnd(56)} ${finding}`.slice(0, 400);
}

/** The number of caught mutants in each lab and in all, and the number of false alarms. */
export function searchedSummary(results: readonly SearchedRaft[]): readonly string[] {
  const share = (some: readonly SearchedRaft[]): string =>
    `${some.filter(({ finding }) => finding !== null).length} of ${some.length}`;
  const wrong = results.filter(({ raft }) => raft.kind === 'mutant');
  const correct = results.filter(({ raft }) => raft.kind === 'variant');
  const labs = [...new Set(wrong.map(({ lab }) => lab))];
  const steps = VARIANT_STEPS.toLocaleString('en-US');
  return [
    ...labs.map((lab) => `${lab.id}: ${share(wrong.filter((one) => one.lab === lab))}`),
    ...(wrong.length === 0 ? [] : [`The search alone catches ${share(wrong)} mutants.`]),
    ...(correct.length === 0
      ? []
      : [`${share(correct)} searches of ${steps} steps blame a correct Raft.`]),
  ];
}
