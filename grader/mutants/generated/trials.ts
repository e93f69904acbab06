/**
 * Lists the trials of a generated mutant. A trial is one test, such as a run or a search.
 *
 * The trials are grouped into stages, and the first stage with a failure decides the mutant's outcome. The early stages
 * play the grade. The later ones try harder, to find out whether a survivor is wrong at all. The "host" is the correct
 * Raft or service that the mutant changes.
 */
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

/**
 * The outcome of a mutant that fails a trial:
 *
 * - `unloadable`: its code does not load.
 * - `caught`: a hand-written scenario fails.
 * - `searched`: the search of a lab fails.
 * - `earlier`: it passes its own labs, but fails one of labs 2A to 2E.
 * - `refuted`: it survives the labs, but a longer search or the specification shows that it is wrong.
 * - `differs`: it only differs from a model of the specification, and may be correct.
 */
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

/** True for the part of the reference that solves labs 2A to 2E. */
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

/**
 * The first item of each list, then the second of each, and so on. So the basic scenarios of all labs, which kill most
 * mutants, come first.
 */
function inTurns<Item>(lists: readonly (readonly Item[])[]): readonly Item[] {
  return lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((one, other) => one.turn - other.turn)
    .map(({ item }) => item);
}

/**
 * A trial for each run of a grade. The first seed of every scenario comes first, because most mutants fail with any
 * seed.
 */
function gradeTrials(scenarios: readonly Scenario[]): readonly MutantTrial[] {
  const runs = scenarios.map((scenario) =>
    defaultSeeds(scenario).map(
      (seed): MutantTrial => ({ kind: 'scenario', scenario: scenario.id, seeds: [seed] }),
    ),
  );
  return inTurns(runs);
}

/**
 * The runs of labs 2A to 2E, for a host of a later lab that is written from scratch. It contains a plain Raft too, and
 * those labs test that part.
 */
function earlierTrials(host: Variant): readonly MutantTrial[] {
  const isFromScratch = host.folder !== undefined;
  return isFromScratch && hasExtensions(host)
    ? gradeTrials(inTurns(plainLabs.map((lab) => lab.scenarios)))
    : [];
}

/**
 * The trials that can prove a survivor wrong: a comparison with the specification, and then long searches. Only the
 * host's last lab is searched, because it has all features. A host for slow disks is not compared, because the
 * specification has none.
 */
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
 * The comparisons with models, which only the core of the reference gets.
 *
 * The models allow only the choices of the reference, and also fire timers that are not armed. Correct Rafts
 * differ from them, among them the hosts that are written from scratch. So a difference does not prove that a mutant
 * is wrong.
 */
function modelTrials(host: Variant): readonly MutantTrial[] {
  const models = isCore(host) ? MODELS : [];
  return models.map((model) => ({ kind: 'model', model, states: STATES_PER_MODEL }));
}
