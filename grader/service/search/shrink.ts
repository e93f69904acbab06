/**
 * Finds the shortest run that fails like a given one.
 *
 * This is delta debugging, as in `run/search/shrink.ts`: leave out half of the steps, then a quarter, down to single ones.
 * Steps keep their ids, so a later step still finds the packet that it delivers.
 */
import { isSafetyRule } from '../../checkers/harmless.ts';
import { excusing } from '../../checkers/property.ts';
import { playSchedule } from '../play.ts';
import type { ServiceOptions, ServiceResult } from '../scenario.ts';
import type { ServiceAction, ServiceSchedule, TakenAction } from '../schedule.ts';

/** The budget in handler calls. A time limit would give different reports on different machines. */
const CALLS_MAX = 150_000;
/** Go starts a new WebAssembly instance for each run, which costs as much as this number of handler calls. */
const CALLS_PER_INSTANCE = 100;
/** Go also encodes its state as JSON in each step. This number of characters costs as much as one call. */
const CHARACTERS_PER_CALL = 200;
/** A run with more steps, such as a flood of packets, is not shortened. The budget would allow only a few tries. */
const STEPS_MAX = 10_000;

/**
 * Shortens a failed run, and returns the result with its trace. Returns `null` if the run is too long, or if no
 * schedule reproduces the failure: it happened on a real Raft, or broke a limit that only its scenario measures.
 *
 * @param alive - Called before each attempt, for a watchdog.
 */
export function shortestServiceRun(
  result: ServiceResult,
  options: ServiceOptions,
  alive?: () => void,
): ServiceResult | null {
  const hasFailed = result.verdict !== 'passed' && result.verdict !== 'inconclusive';
  if (result.schedule === null || !hasFailed) return null;
  if (result.schedule.steps.length > STEPS_MAX) return null;
  const judged = {
    ...options,
    raft: undefined,
    record: false,
    onlySafety: isSafetyRule(result.rule),
    // If the run went on past harmless violations to reach its failure, the shorter runs must do so too.
    excuse: result.harmless && !result.isExcused ? excusing(result.harmless) : undefined,
  };
  // Only the action `heal` can find a stall, so a stalled run keeps it. For any other failure, `heal` is replaced by
  // its single steps, so that those can be left out too.
  const unfolds = result.verdict !== 'no progress';
  const first = playSchedule({ ...judged, unfolds }, result.schedule);
  if (first.schedule === null || !isSameFailure(first, result)) return null;
  const shrinker = new ServiceShrinker(first.schedule, (schedule) => {
    alive?.();
    const { played, cost } = playWithCost(judged, schedule);
    return { cost, taken: isSameFailure(played, result) ? played.schedule : null };
  });
  const shortest = playSchedule({ ...judged, record: true }, shrinker.shrink());
  return isSameFailure(shortest, result) ? shortest : null;
}

/** Plays a schedule, and estimates its cost in handler calls. */
function playWithCost(
  options: ServiceOptions,
  schedule: ServiceSchedule,
): { readonly played: ServiceResult; readonly cost: number } {
  const { characters } = options.subject;
  const before = characters?.() ?? 0;
  const played = playSchedule(options, schedule);
  const ofModule = characters
    ? CALLS_PER_INSTANCE + (characters() - before) / CHARACTERS_PER_CALL
    : 0;
  return { played, cost: played.handlerCalls + ofModule };
}

/** True for the same verdict and the same rule. Without a rule, as after a crash, the handler must be the same. */
function isSameFailure(one: ServiceResult, other: ServiceResult): boolean {
  if (one.verdict !== other.verdict || one.rule?.id !== other.rule?.id) return false;
  return one.rule !== null || one.handler === other.handler;
}

/** Plays a schedule. `taken` has its possible steps up to the failure, or is `null` if it does not fail in that way. */
type ScheduleTrial = (schedule: ServiceSchedule) => {
  readonly cost: number;
  readonly taken: ServiceSchedule | null;
};

class ServiceShrinker {
  #best: ServiceSchedule;
  #spent = 0;
  readonly #play: ScheduleTrial;

  constructor(failed: ServiceSchedule, play: ScheduleTrial) {
    this.#best = failed;
    this.#play = play;
  }

  /** Repeats all three ways to shorten the schedule, until a round gains nothing. */
  shrink(): ServiceSchedule {
    let lengthBefore: number;
    do {
      lengthBefore = this.#best.steps.length;
      this.#leaveOutClients();
      this.#leaveOutSteps();
      this.#skipDetours();
    } while (this.#best.steps.length < lengthBefore);
    return this.#best;
  }

  get #hasBudget(): boolean {
    return this.#spent < CALLS_MAX;
  }

  /** Plays these steps. If they fail in the same way, they become the best schedule, and the result is true. */
  #try(steps: readonly TakenAction[]): boolean {
    if (!this.#hasBudget || steps.length >= this.#best.steps.length) return false;
    const { cost, taken } = this.#play({ ...this.#best, steps });
    this.#spent += cost;
    if (taken !== null) this.#best = taken;
    return taken !== null;
  }

  /** Leaves out all calls of one client at a time. The steps that follow from them are then impossible. */
  #leaveOutClients(): void {
    for (const client of new Set(this.#best.steps.map(({ action }) => callerIn(action)))) {
      if (client === null) continue;
      this.#try(this.#best.steps.filter(({ action }) => callerIn(action) !== client));
    }
  }

  /** Tries to leave out each block of `size` steps, from the last block to the first, and then halves the size. */
  #leaveOutSteps(): void {
    for (let size = this.#best.steps.length >> 1; size >= 1; size >>= 1) {
      let end = this.#best.steps.length;
      while (end > 0 && this.#hasBudget) {
        const start = end - size;
        this.#try(this.#best.steps.filter((_, place) => place < start || place >= end));
        // A successful try can remove more than its block, because it also drops the steps that became impossible.
        end = Math.min(start, this.#best.steps.length);
      }
    }
  }

  /**
   * Leaves out a timeout, and delivers the packets of the node's previous step in place of those of the retry. Without
   * this, a run would keep each retry whose packet is the one that arrives.
   */
  #skipDetours(): void {
    for (const retry of this.#best.steps.toReversed()) {
      if (retry.action.does !== 'timeout' || !this.#hasBudget) continue;
      const { node } = retry.action;
      const { steps } = this.#best;
      const before = steps.findLast(({ id, action }) => id < retry.id && actorIn(action) === node);
      if (before === undefined) continue;
      const others = steps.filter(({ id }) => id !== retry.id);
      this.#try(others.map((step) => withOrigin(step, retry.id, before.id)));
    }
  }
}

function callerIn(action: ServiceAction): string | null {
  return action.does === 'call' ? action.client : null;
}

/** The node whose handler the action calls directly. */
function actorIn(action: ServiceAction): string | null {
  if (action.does === 'deliver') return action.packet.to;
  return action.does === 'timeout' ? action.node : callerIn(action);
}

/** If the step delivers a packet that step `old` sent, lets it deliver the matching packet of step `sentIn`. */
function withOrigin(step: TakenAction, old: number, sentIn: number): TakenAction {
  const { action } = step;
  if (action.does !== 'deliver' || action.packet.sentIn !== old) return step;
  return { ...step, action: { ...action, packet: { ...action.packet, sentIn } } };
}
