/**
 * Searches quickly for a run in which a mutant loses committed data. The site shows that run to say why a rule matters.
 *
 * Every loss begins with a broken rule, such as a vote for an outdated log. So the search aims at such runs:
 *
 * 1. It plays known counterexamples.
 * 2. It then picks the beginning of an earlier run (a "prefix"), and continues it with random steps. It prefers
 *    prefixes that have broken a rule, and rare combinations of broken rules.
 * 3. If a run has broken a rule, the servers with outdated logs start elections. If one wins, an entry can be lost.
 *
 * A `Corpus` stores the prefixes. It keeps the shortest one for each key, and a key describes a kind of step.
 */
import { judge, type Violation } from '../../../checkers/index.ts';
import type { Feature } from '../../../run/lab.ts';
import type { Schedule } from '../../../run/schedule.ts';
import { Corpus, type RunPrefix } from '../../../run/search/corpus.ts';
import { keyOfStep } from '../../../run/search/keys.ts';
import { makeMoves } from '../../../run/search/moves.ts';
import type { Judged } from '../../../run/search/player.ts';
import { scheduleOf } from '../../../run/search/recorded.ts';
import { losses } from '../../../run/search/search.ts';
import { SearchRun } from '../../../run/search/search-run.ts';
import { type FailedSchedule, shrink } from '../../../run/search/shrink.ts';
import { withPlainNames } from '../../../run/search/simplify.ts';
import { walk } from '../../../run/search/walk.ts';
import { clusterOf, walkProfileOf } from '../../../run/search/walk-profile.ts';
import type { Machine } from '../../../sim/machine.ts';
import { Stream } from '../../../sim/random.ts';
import type { RunInfo, StepEvent } from '../../../trace/event.ts';
import { lastIndex, lastTerm } from '../../../trace/log.ts';

export interface QuickLossOptions extends Judged {
  readonly features: readonly Feature[];
  /** The schedules to play first. */
  readonly openings: readonly Schedule[];
}

const STEPS_MAX = 25_000;
/**
 * The probability of taking a prefix from a corpus. The search tries `#violations` first, then `#others`, and otherwise
 * starts a new cluster.
 */
const AIMED = 0.8;
/** The number of random steps after a prefix (one of these), and in a new cluster. */
const LENGTHS = { continued: [0, 10, 20, 40], fresh: 60 } as const;

/** Returns a shortened run with a loss, or `null` if the search finds none within its limit of steps. */
export function quickLoss(options: QuickLossOptions): FailedSchedule | null {
  const judged = { subject: options.subject, properties: losses };
  const search = new LossSearch(options);
  let steps = 0;
  while (steps < STEPS_MAX) {
    const { info, player, steps: taken } = search.next();
    // The start of each server counts as a step.
    steps += info.servers.length + taken.length;
    if (player.ended?.verdict !== 'wrong') continue;
    const short = shrink(scheduleOf({ run: info, events: player.events }), judged);
    if (short === null) continue;
    // Prefer the run with plain names, if it still loses data.
    return shrink(withPlainNames(short.schedule), judged) ?? short;
  }
  return null;
}

class LossSearch {
  readonly #options: QuickLossOptions;
  readonly #random = new Stream('search/1', 'search');
  /** The prefixes that end with steps that break a rule, or that commit or elect after one was broken. */
  readonly #violations = new Corpus();
  /** The prefixes that end with any other step. */
  readonly #others = new Corpus();
  #runs = 0;

  constructor(options: QuickLossOptions) {
    this.#options = options;
  }

  /** Plays the next run: an opening while there are any, and then a prefix with random steps after it. */
  next(): SearchRun {
    const { subject, properties, features, openings } = this.#options;
    const opening = openings[this.#runs];
    this.#runs += 1;
    const prefix = opening === undefined ? this.#pickPrefix() : this.#emptyPrefix(opening);
    const avoidedHandlers = new Set<string>();
    const run = new SearchRun(prefix.info, { subject, properties: losses }, avoidedHandlers);
    if (opening === undefined) this.#continueAtRandom(run, prefix);
    else follow(run, opening);
    if (run.hasFailed) return run;
    // The run itself checks only for losses, so that it goes on after a broken rule. Check the other rules now.
    const broken = properties.flatMap(
      (property) => judge(run.info, run.player.events, [property]) ?? [],
    );
    this.#storePrefixes(run, prefix.length, broken);
    if (broken.length > 0) {
      const restartsAll = features.includes('crashes') && this.#random.chance(0.5);
      electLaggards(run, restartsAll);
    }
    return run;
  }

  /** Repeats a prefix in a new run, and takes random steps after it. */
  #continueAtRandom(run: SearchRun, prefix: RunPrefix): void {
    const random = this.#random;
    run.repeat(prefix.steps.slice(0, prefix.length));
    const length = prefix.length === 0 ? LENGTHS.fresh : random.pick(LENGTHS.continued);
    const profile = { ...walkProfileOf(this.#options.features, random), burst: null, length };
    // Every third run is a walk, which takes single steps. The others make moves: groups of steps, such as an election.
    const takeRandomSteps = this.#runs % 3 === 0 ? walk : makeMoves;
    takeRandomSteps(run, profile, random);
  }

  #pickPrefix(): RunPrefix {
    const random = this.#random;
    const corpus = [this.#violations, this.#others].find(
      ({ size }) => size > 0 && random.chance(AIMED),
    );
    return corpus?.pick(random) ?? this.#emptyPrefix(clusterOf(this.#options.features, random));
  }

  #emptyPrefix({ servers, initial }: Pick<RunInfo, 'servers' | 'initial'>): RunPrefix {
    const info = {
      scenario: 'search',
      seed: 1,
      attempt: this.#runs,
      puppets: [],
      servers,
      initial,
    };
    return { info, steps: [], length: 0 };
  }

  /**
   * Offers the corpora each prefix of a run that has at least `from` steps. Of those with one key, only the first
   * counts.
   */
  #storePrefixes(
    { info, steps, calls }: SearchRun,
    from: number,
    broken: readonly Violation[],
  ): void {
    const reached = new Set<string>();
    for (const [at, event] of calls.entries()) {
      const length = at + 1;
      if (event === undefined || length < from) continue;
      const violation = violationKey(event, info, broken);
      const key = violation ?? keyOfStep(event, info);
      if (reached.has(key)) continue;
      reached.add(key);
      const corpus = violation === null ? this.#others : this.#violations;
      corpus.visit(key, { info, steps, length });
    }
  }
}

/**
 * Returns the key of a step that brings a loss closer: it breaks a rule, or it commits or elects after a rule was
 * broken. The key lists the rules that are broken so far, and the kind of the step. Returns `null` for any other step.
 */
function violationKey(
  event: StepEvent,
  info: RunInfo,
  broken: readonly Violation[],
): string | null {
  const { n, before, state } = event;
  const soFar = broken.filter((violation) => violation.event.n <= n);
  const head = `${soFar.map(({ property }) => property.id)} ${info.servers.length}`;
  const breaksRule = soFar.some((violation) => violation.event.n === n);
  if (breaksRule) return `${head} ${keyOfStep(event, info)}`;
  const commits = state.commitIndex > (before?.commitIndex ?? 0);
  const isElected = state.role === 'leader' && before?.role !== 'leader';
  if (soFar.length === 0 || !(commits || isElected)) return null;
  // All commit indices from 3 on share a key.
  return `${head} ${commits} ${isElected} ${Math.min(3, state.commitIndex)}`;
}

/**
 * Plays a schedule, and skips the steps that are not possible. A schedule names a message by the step that sent it. The
 * run gives the steps other numbers, so `ids` maps the schedule's numbers to the run's.
 */
function follow(run: SearchRun, { steps }: Schedule): void {
  const ids = new Map<number, number>();
  for (const { id, ...step } of steps) {
    if (step.does === 'say') continue;
    // If the step that sent a message was skipped, the message gets the number 0, which no step has.
    const next =
      'server' in step
        ? step
        : { ...step, message: { ...step.message, sentIn: ids.get(step.message.sentIn) ?? 0 } };
    if (run.take(next)) ids.set(id, run.steps.length);
  }
}

/** Once something is committed, lets the servers with older logs start elections, the oldest log first. */
function electLaggards(run: SearchRun, restartsAll: boolean): void {
  const hasCommitted = run.player.events.some(
    (event) => event.kind === 'step' && event.state.commitIndex > 0,
  );
  if (!hasCommitted) return;
  for (const { id, booted } of run.machines) {
    const isDown = booted === null;
    if (restartsAll || isDown) run.take({ does: 'restart', server: id });
  }
  const order = run.machines.toSorted(byLog);
  const lags = (machine: Machine): boolean => order.some((other) => byLog(machine, other) < 0);
  // The first server starts an election even if all logs are equal.
  const candidates = order.filter((machine, at) => at === 0 || lags(machine));
  for (const machine of candidates) {
    const term = machine.state?.currentTerm ?? 0;
    const hasOldTerm = run.machines.some(({ state }) => state !== null && state.currentTerm > term);
    elect(run, machine);
    // The first election has only taught it the current term.
    if (hasOldTerm && machine.state?.role !== 'leader') elect(run, machine);
  }
}

/**
 * Lets a server start an election. Delivers only the requests for votes and their replies, so that no log is repaired.
 */
function elect(run: SearchRun, { id }: Machine): void {
  // `fresh` returns the messages since its last call. This call skips the older ones.
  run.fresh();
  run.take({ does: 'electionTimeout', server: id });
  for (const type of ['RequestVoteRequest', 'RequestVoteResponse']) {
    for (const { origin } of run.fresh()) {
      if (origin.type === type) run.take({ does: 'deliver', message: origin });
    }
  }
}

/** Orders servers by their logs, the least up-to-date first (§5.4.1). */
function byLog({ state: one }: Machine, { state: other }: Machine): number {
  if (one === null || other === null) return 0;
  return lastTerm(one) - lastTerm(other) || lastIndex(one) - lastIndex(other);
}
