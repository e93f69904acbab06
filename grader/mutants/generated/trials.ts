/** The trials of a generated mutant, in the order in which they are played. The first failure decides its outcome. */
import { labs as plainLabs } from '../../../labs/index.ts';
import type { LabId } from '../../../skeleton/contract/index.ts';
import type { ConformanceModel } from '../../formal/conformance/walk.ts';
import { type Lab, mainFilesOf } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { Scenario } from '../../run/scenario.ts';
import { allRaftLabs, hasExtensions, labsOf } from '../labs.ts';
import type { Variant } from '../mutant.ts';
import { isService } from '../services.ts';

/** One test of a Raft, as plain data for another process. */
export type MutantTrial =
  | { readonly kind: 'load'; readonly main?: MainFile }
  /** Plays a scenario as a grade does. */
  | { readonly kind: 'scenario'; readonly scenario: string; readonly seeds: readonly number[] }
  /** Runs only the search of a scenario, with `times` its budget. */
  | {
      readonly kind: 'search';
      readonly scenario: string;
      readonly seeds: readonly number[];
      readonly times: number;
    }
  /** The specification judges the first events of one run of each scenario. */
  | { readonly kind: 'steps'; readonly labs: readonly LabId[]; readonly events: number }
  /** Compares the Raft with the specification in the first states of a model. */
  | { readonly kind: 'model'; readonly model: ConformanceModel; readonly states: number };

/** The outcome of a mutant that fails a trial. */
export type TrialOutcome = 'unloadable' | 'caught' | 'searched' | 'earlier' | 'refuted' | 'differs';

export interface TrialStage {
  readonly outcome: TrialOutcome;
  readonly trials: readonly MutantTrial[];
}

/** The search that refutes a survivor has ten times the budget, and a seed that the grade does not use. */
const LONG_SEARCH = { times: 10, seed: 1_001 } as const;
/** These limits keep each comparison with the specification at a few seconds. */
const EVENTS_PER_RUN = 100;
const MODELS: readonly ConformanceModel[] = ['Conflicts', 'Compacting', 'Joining'];
const STATES_PER_MODEL = 1_000;

export function stagesOf(host: Variant): readonly TrialStage[] {
  const scenarios = inTurns(labsReaching(host).map((lab) => lab.scenarios));
  const [main = 'raft.ts'] = mainFilesOf(labsOf(host));
  return [
    { outcome: 'unloadable', trials: [{ kind: 'load', main }] },
    { outcome: 'caught', trials: gradeTrials(scenarios.filter((one) => !hasSearch(one))) },
    { outcome: 'searched', trials: gradeTrials(scenarios.filter(hasSearch)) },
    { outcome: 'earlier', trials: earlierTrials(host) },
    { outcome: 'refuted', trials: refutingTrials(host) },
    { outcome: 'differs', trials: modelTrials(host) },
  ];
}

/** The labs that run a host's files. The later Raft labs also run the core of the reference. */
export function labsReaching(host: Variant): readonly Lab[] {
  return isCore(host) ? allRaftLabs : labsOf(host);
}

function isCore(host: Variant): boolean {
  return host.folder === undefined && !hasExtensions(host) && !isService(host);
}

export function hasSearch(scenario: Scenario): boolean {
  return scenario.search !== undefined;
}

/** The seeds with which a grade plays a scenario by default. */
export function defaultSeeds({ seeds }: Scenario): readonly number[] {
  return Array.from({ length: seeds }, (_, at) => at + 1);
}

/** The first item of each list, then the second of each, and so on. A lab begins with its basic scenarios. */
function inTurns<Item>(lists: readonly (readonly Item[])[]): readonly Item[] {
  return lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((one, other) => one.turn - other.turn)
    .map(({ item }) => item);
}

/** The first seed of every scenario comes before all other seeds, because most mutants fail with any seed. */
function gradeTrials(scenarios: readonly Scenario[]): readonly MutantTrial[] {
  const runs = scenarios.map((scenario) =>
    defaultSeeds(scenario).map(
      (seed): MutantTrial => ({ kind: 'scenario', scenario: scenario.id, seeds: [seed] }),
    ),
  );
  return inTurns(runs);
}

/** A host of a later lab that is written from scratch is a plain Raft too, and labs 2A to 2E test that part. */
function earlierTrials(host: Variant): readonly MutantTrial[] {
  const isWhole = host.folder !== undefined && hasExtensions(host);
  return isWhole ? gradeTrials(inTurns(plainLabs.map((lab) => lab.scenarios))) : [];
}

/** The cheapest come first. The last lab has all features of the host. The specification has no slow disks. */
function refutingTrials(host: Variant): readonly MutantTrial[] {
  if (isService(host)) return [];
  const labs = labsOf(host);
  const { times, seed } = LONG_SEARCH;
  const searches = labs.at(-1)?.scenarios.filter(hasSearch) ?? [];
  return [
    {
      kind: 'steps',
      labs: host.hasSlowDisk ? [] : labs.map(({ id }) => id),
      events: EVENTS_PER_RUN,
    },
    ...searches.map(
      ({ id }): MutantTrial => ({ kind: 'search', scenario: id, seeds: [seed], times }),
    ),
  ];
}

/**
 * The models allow only the choices of the reference, and also fire timers that are not armed. Correct Rafts
 * differ from them, among them the hosts that are written from scratch. So a difference does not prove that a mutant
 * is wrong.
 */
function modelTrials(host: Variant): readonly MutantTrial[] {
  const models = isCore(host) ? MODELS : [];
  return models.map((model) => ({ kind: 'model', model, states: STATES_PER_MODEL }));
}
