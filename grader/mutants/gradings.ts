/**
 * Grades one mutant or variant, possibly several times with other seeds.
 *
 * Each grading has a base, which is its first seed: with the base 101, a scenario with three seeds plays 101, 102 and
 * 103. Several gradings show whether the labs kill a mutant reliably, or only with lucky seeds.
 */
import type { LabId } from '../../skeleton/contract/index.ts';
import type { OpenSpecification } from '../formal/conformance/spec-query.ts';
import { type Lab, mainFilesOf, RAFT_FILE } from '../run/lab.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunResult, Verdict } from '../run/verdict.ts';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import type { JobWatch } from '../worker/job-handler.ts';
import { LOADERS } from '../worker/loaders.ts';

/** The gradings of one Raft or service. */
export interface GradingPlan {
  readonly bundle: Bundle;
  readonly labs: readonly LabId[];
  /** The first seed of each grading. */
  readonly bases: readonly number[];
  /** The number of seeds. Default: each scenario has its own. */
  readonly seeds?: number;
  /** How many of the scenarios are played. */
  readonly extent: Extent;
  /** Only these scenarios are played. Default: all scenarios of the labs. */
  readonly only?: readonly string[];
  /** Scenarios to play first, because they are known to fail quickly with this Raft. */
  readonly first?: readonly string[];
  /** True if a run that crashes is no failure, see `Mutant.crashes`. */
  readonly ignoresCrashes?: boolean;
}

/**
 * How many of the scenarios are played.
 *
 * - `whole`: every scenario in every grading.
 * - `first-base`: every scenario in the first grading. The other gradings begin with the scenarios that failed in it,
 *   and end when two have failed. Once those are used up, one scenario that failed with several seeds is enough.
 * - `brief`: every grading ends at the first failure.
 */
export type Extent = 'whole' | 'first-base' | 'brief';

export interface ScenarioFailure {
  readonly scenario: string;
  /** The first seed that failed. */
  readonly seed: number;
  readonly verdict: Verdict;
  /** The id of the broken rule, if the verdict is "wrong". */
  readonly rule: string | null;
  readonly text: string;
  /** The number of events up to the failure, over all seeds: the cost on any machine. A search counts with its budget. */
  readonly events: number;
}

/** A run, and the number of tries that it took to reach its scenario's milestones. */
export interface SetupTries {
  readonly scenario: string;
  readonly seed: number;
  readonly tries: number;
}

export interface GradingResult {
  /** The first seed. */
  readonly base: number;
  readonly failures: readonly ScenarioFailure[];
  /**
   * The number of seeds with which the first failed scenario fails, counted up to {@link SEEDS_MIN}; infinite for a
   * search. Only the extent `first-base` counts them; otherwise this is 0.
   */
  readonly seeds: number;
  /** The passed run with the most tries; `null` if no run passed. */
  readonly hardestSetup: SetupTries | null;
  /** The first crash that did not count as a failure. */
  readonly ignoredCrash: ScenarioFailure | null;
}

/** The verdicts of code that does not run to the end of a step. */
const CRASHES: readonly Verdict[] = ['crashed', 'endless loop', 'forbidden', 'not written yet'];

/** True if a run counts as a failure. An ignored crash still counts if the run broke a harmless rule before it. */
function isFailure({ verdict, harmless }: RunResult, ignoresCrashes: boolean): boolean {
  if (verdict === 'passed') return false;
  const isIgnoredCrash = ignoresCrashes && CRASHES.includes(verdict);
  return !isIgnoredCrash || Boolean(harmless);
}

/** A bug that only one scenario finds must be found with at least this many seeds. Otherwise it is found by luck. */
export const SEEDS_MIN = 3;

/** True if a grading finds a bug with two scenarios, or with several seeds of one. A search stands for many seeds. */
export function isFirmlyFound({
  failures,
  seeds,
}: Pick<GradingResult, 'failures' | 'seeds'>): boolean {
  return failures.length > 1 || seeds >= SEEDS_MIN;
}

/** Plays one grading for each base of the plan. */
export function playGradings(
  plan: GradingPlan,
  labs: readonly Lab[],
  specification: OpenSpecification,
): readonly GradingResult[] {
  const chosen = labs.filter(({ id }) => plan.labs.includes(id));
  const parts = playableScenarios(plan, chosen, specification).filter(
    ({ scenario }) => plan.only === undefined || plan.only.includes(scenario.id),
  );
  const results: GradingResult[] = [];
  for (const base of plan.bases) {
    const knownKillers = killersOf(results[0]?.failures ?? [], parts);
    results.push(playGrading(plan, parts, { base, knownKillers }));
  }
  return results;
}

interface GradingStart {
  readonly base: number;
  /** The scenarios that failed in the first grading. Empty for the first grading itself. */
  readonly knownKillers: readonly string[];
}

/** Plays the scenarios of one grading, as far as the plan's extent demands. */
function playGrading(
  plan: GradingPlan,
  parts: readonly PlayableScenario[],
  { base, knownKillers }: GradingStart,
): GradingResult {
  const { extent, first = [], ignoresCrashes = false } = plan;
  const mayEndEarly = extent === 'brief' || (extent === 'first-base' && knownKillers.length > 0);
  const ordered = mayEndEarly ? startingWith([...knownKillers, ...first], parts) : parts;
  const failures: ScenarioFailure[] = [];
  let hardestSetup: SetupTries | null = null;
  let ignoredCrash: ScenarioFailure | null = null;
  let failingSeeds = 0;
  for (const [place, part] of ordered.entries()) {
    // While known killers are left, go on until a second scenario has failed.
    const hasEnoughFailures =
      place < knownKillers.length
        ? failures.length > 1
        : isFirmlyFound({ failures, seeds: failingSeeds });
    if (mayEndEarly && hasEnoughFailures) break;

    const runs = { ...part, base, seeds: plan.seeds, ignoresCrashes };
    const { failure, setup, crash } = playSeeds(runs);
    ignoredCrash ??= crash;
    hardestSetup = harderSetup(hardestSetup, setup);
    if (failure === null) continue;

    failures.push(failure);
    if (extent === 'brief') break;
    const isFirstFailure = failures.length === 1;
    if (extent === 'first-base' && isFirstFailure)
      failingSeeds = countFailingSeeds(runs, failure.seed);
  }
  return { base, failures, seeds: failingSeeds, hardestSetup, ignoredCrash };
}

/** A scenario with the mutant or variant that plays it. */
interface PlayableScenario {
  readonly scenario: Scenario;
  playSeed(seed: number): RunResult;
}

/** Ignores a job's reports of progress. Only the grader needs them, to notice a worker that hangs. */
export const UNWATCHED: JobWatch = { calling() {}, alive() {}, keepTrace() {} };

function playableScenarios(
  { bundle, extent }: GradingPlan,
  labs: readonly Lab[],
  specification: OpenSpecification,
): readonly PlayableScenario[] {
  const [main = RAFT_FILE] = mainFilesOf(labs);
  const createHandler = LOADERS[main](bundle, {});
  return labs
    .flatMap((lab) => lab.scenarios)
    .map((scenario) => {
      // A search must kill a mutant by the properties alone, so it gets no specification. A variant's search does.
      // Only variants have the extent `whole`.
      const isMutantSearch = scenario.search !== undefined && extent !== 'whole';
      const doJob = createHandler({
        labs,
        specification: isMutantSearch ? () => null : specification,
      });
      const job = { kind: 'play', scenario: scenario.id, checkDeterminism: false } as const;
      return { scenario, playSeed: (seed) => doJob({ ...job, seed }, UNWATCHED).result };
    });
}

/** The scenarios of these failures, the cheapest first. A search takes long, so it is left out if there are others. */
function killersOf(
  failures: readonly ScenarioFailure[],
  parts: readonly PlayableScenario[],
): readonly string[] {
  const searches = parts.flatMap(({ scenario }) =>
    scenario.search === undefined ? [] : [scenario.id],
  );
  const all = cheapestFirst(failures).map(({ scenario }) => scenario);
  return all.length === 1 ? all : all.filter((id) => !searches.includes(id));
}

/** Sorts failures by the number of events that they took. */
export function cheapestFirst(failures: readonly ScenarioFailure[]): readonly ScenarioFailure[] {
  return [...failures].sort((one, other) => one.events - other.events);
}

/** Moves the scenarios with these ids to the start, in the order of the ids. */
function startingWith(
  ids: readonly string[],
  parts: readonly PlayableScenario[],
): readonly PlayableScenario[] {
  const rank = ({ scenario }: PlayableScenario): number => {
    const place = ids.indexOf(scenario.id);
    return place === -1 ? ids.length : place;
  };
  return [...parts].sort((one, other) => rank(one) - rank(other));
}

/** The setup with more tries. */
export function harderSetup(one: SetupTries | null, other: SetupTries | null): SetupTries | null {
  return (other?.tries ?? 0) > (one?.tries ?? 0) ? other : one;
}

interface ScenarioRuns extends PlayableScenario {
  readonly base: number;
  readonly seeds: number | undefined;
  readonly ignoresCrashes: boolean;
}

/** Counts the failing seeds, starting at `first`. Stops counting at {@link SEEDS_MIN}. */
function countFailingSeeds(part: ScenarioRuns, first: number): number {
  const { scenario, playSeed, base, seeds, ignoresCrashes } = part;
  if (scenario.search !== undefined) return Number.POSITIVE_INFINITY;
  let failed = 1;
  for (let seed = first + 1; seed < base + (seeds ?? scenario.seeds); seed += 1) {
    if (failed === SEEDS_MIN) break;
    if (isFailure(playSeed(seed), ignoresCrashes)) failed += 1;
  }
  return failed;
}

/** Plays a scenario until a seed fails. */
function playSeeds(part: ScenarioRuns): {
  readonly failure: ScenarioFailure | null;
  readonly setup: SetupTries | null;
  readonly crash: ScenarioFailure | null;
} {
  const { scenario, playSeed, base } = part;
  const count = part.seeds ?? scenario.seeds;
  let setup: SetupTries | null = null;
  let crash: ScenarioFailure | null = null;
  let events = scenario.search?.steps ?? 0;
  for (let seed = base; seed < base + count; seed += 1) {
    const result = playSeed(seed);
    const { verdict, rule, text, tries } = result;
    events += result.events;
    if (verdict === 'passed') {
      setup = harderSetup(setup, { scenario: scenario.id, seed, tries });
      continue;
    }
    const failure = { scenario: scenario.id, seed, verdict, rule: rule?.id ?? null, text, events };
    if (isFailure(result, part.ignoresCrashes)) return { failure, setup, crash };
    crash ??= failure;
  }
  return { failure: null, setup, crash };
}
