/**
 * Ends runs in which the servers flood the network. Such a run would take very long to simulate.
 *
 * The limits count messages, and not real time, so a run ends alike on every computer. {@link MessageBudget} limits all
 * messages. {@link SpinBudget} and {@link EchoBudget} recognize two common causes of a flood much earlier.
 */
import type { Message, SetTimer } from '../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { BadStep, OutOfBudget } from './fault.ts';
import type { Machine } from './machine.ts';

/** The maximum number of messages per server and virtual second. No correct Raft needs this many. */
const MESSAGES_PER_SECOND = 10_000;
/** One second in microseconds. */
const SECOND = 1_000_000;

/** Limits all messages. */
export class MessageBudget {
  readonly #machines: readonly Machine[];
  /** The start of the current virtual second, in microseconds. */
  #second = 0;

  constructor(machines: readonly Machine[]) {
    this.#machines = machines;
  }

  /** Counts a message that is sent at a time in microseconds. */
  count(sender: Machine, now: number): void {
    if (now >= this.#second + SECOND) {
      this.#second = now - (now % SECOND);
      for (const machine of this.#machines) machine.sentLately = 0;
    }
    if (++sender.sentLately <= MESSAGES_PER_SECOND) return;
    throw new OutOfBudget(
      `${nameOf(sender.id)} sent more than ${MESSAGES_PER_SECOND} messages in one virtual second`,
    );
  }
}

/** True if the last step of a run exceeds the {@link MessageBudget}. */
export function endsInFlood(events: readonly TraceEvent[]): boolean {
  const last = events.findLast((event) => event.kind === 'step');
  if (last === undefined) return false;
  // The budget counts within each whole second. Events have their times in milliseconds.
  const start = Math.floor(last.at / 1000) * 1000;
  const effects = events.flatMap((event) =>
    event.kind === 'step' && event.server === last.server && event.at >= start ? event.effects : [],
  );
  return effects.filter(({ type }) => type === 'send').length > MESSAGES_PER_SECOND;
}

/** The most timeouts in a row with which a timer below 1 ms may flood the network. */
const SPINS_MAX = 100;

/**
 * Stops a timer that spins: each timeout arms it again for less than 1 ms, usually because the time is in seconds. It
 * then fires every millisecond, so its runs would take a hundred times as long.
 *
 * A timer may spin on purpose, to count time or while a follower is behind. So only timeouts that send needless
 * messages count.
 */
export class SpinBudget {
  /** The number of such timeouts in a row, by timer and server. */
  readonly #spins = new Map<string, number>();
  /**
   * True once a timeout has armed its timer for 1 ms or more. The unit is then correct, and shorter times are meant.
   */
  readonly #hasHadValidTime = { election: false, heartbeat: false };

  see({ timer, ms }: SetTimer, event: StepEvent): void {
    const { server, input } = event;
    const ownTimeout = timer === 'election' ? 'electionTimeout' : 'heartbeatTimeout';
    if (input.type !== ownTimeout) return;
    if (ms >= 1) this.#hasHadValidTime[timer] = true;
    if (this.#hasHadValidTime[timer]) return;
    const key = `${timer} ${server}`;
    const spins = sendsNeedlessly(event) ? (this.#spins.get(key) ?? 0) + 1 : 0;
    this.#spins.set(key, spins);
    if (spins < SPINS_MAX) return;
    const problem = `set its ${timer} timer to ${ms} ms, and sent messages at each of its last ${SPINS_MAX} timeouts`;
    throw new BadStep(server, input.type, `${problem}. A timer takes milliseconds, at least 1.`);
  }
}

/** True if a timeout starts an election, or makes a leader send only to followers that have its whole log. */
function sendsNeedlessly(event: StepEvent): boolean {
  const { state, input, effects } = event;
  if (!sends(event)) return false;
  if (state.role !== 'leader') return input.type === 'electionTimeout';
  return effects.every((effect) => {
    if (effect.type !== 'send') return true;
    const matchIndex = state.matchIndex[effect.message.to] ?? 0;
    return matchIndex >= lastIndex(state);
  });
}

/** The number of round trips that a chain of messages may have before its further answers count as echoes. */
const ROUND_TRIPS = 4;
/** The maximum number of overlapping echoes between two servers. */
const ECHOES_MAX = 200;

/** A chain of messages, each sent in the step that received the one before: request, response, request, and so on. */
interface Exchange {
  /** The number of responses in the chain that were answered. */
  readonly roundTrips: number;
  /** The number of the event that answered the last of them. */
  readonly answeredAt: number;
}

/**
 * Stops servers that answer each other endlessly. If a leader answers each response with a new request, that exchange
 * never ends, and each heartbeat starts another one. The run would take as long as many normal ones before it exceeded
 * the {@link MessageBudget}.
 *
 * An echo is such an answer in an exchange that has already had {@link ROUND_TRIPS} round trips. Two kinds of
 * correct leader also cause echoes, and are not stopped:
 *
 * - One catches up a follower. That changes a state, and any change of a server's state resets all counts.
 * - One always keeps a single request in flight. An echo counts only if it overlaps, which means that another exchange
 *   between the same two servers has had an echo since this one's last answer.
 */
export class EchoBudget {
  /** The exchanges, by the number of the event that continued them. */
  readonly #exchanges = new Map<number, Exchange>();
  /** By pair of servers: the number of the event of their last echo, and the count of overlapping ones. */
  readonly #pairs = new Map<string, { readonly lastAt: number; readonly echoes: number }>();

  see(event: TraceEvent): void {
    if (event.kind === 'step') this.#step(event);
    // A puppet that replies does so in the event after it has heard the request.
    else if (event.kind === 'puppet') this.#continue(event.sentAt ?? event.n - 1, event.n);
  }

  #step(event: StepEvent): void {
    // Events count from 1, so an input that is no message continues no exchange.
    const { n, input, sentAt = 0 } = event;
    const isAnswer = input.type === 'deliver' && isResponse(input.message) && sends(event);
    if (!isAnswer && this.#exchanges.size === 0) return;
    if (changesState(event)) this.#reset();
    else if (isAnswer) this.#answer(input.message, this.#exchanges.get(sentAt), n);
    else this.#continue(sentAt, n);
  }

  #reset(): void {
    if (this.#exchanges.size === 0) return;
    this.#exchanges.clear();
    this.#pairs.clear();
  }

  /** If the event `cause` belongs to an exchange, adds the event `n` to it. */
  #continue(cause: number, n: number): void {
    const exchange = this.#exchanges.get(cause);
    if (exchange !== undefined) this.#exchanges.set(n, exchange);
  }

  /** Counts a round trip: the event `n` has received this response, and has answered it with a new message. */
  #answer({ type, from, to }: Message, exchange: Exchange | undefined, n: number): void {
    const { roundTrips = 0, answeredAt = n } = exchange ?? {};
    this.#exchanges.set(n, { roundTrips: roundTrips + 1, answeredAt: n });
    if (roundTrips < ROUND_TRIPS) return;
    const pair = JSON.stringify([from, to]);
    const { lastAt = 0, echoes = 0 } = this.#pairs.get(pair) ?? {};
    const overlaps = lastAt > answeredAt;
    this.#pairs.set(pair, { lastAt: n, echoes: overlaps ? echoes + 1 : echoes });
    if (echoes < ECHOES_MAX) return;
    throw new OutOfBudget(
      `${nameOf(to)} and ${nameOf(from)} answer each other endlessly: ${nameOf(to)} answered more than ` +
        `${ECHOES_MAX} ${type}s of ${nameOf(from)} with new messages, although no server changed its state`,
    );
  }
}

/** True if a run exceeds the {@link EchoBudget}. */
export function endsInEchoes(events: readonly TraceEvent[]): boolean {
  const budget = new EchoBudget();
  try {
    for (const event of events) budget.see(event);
    return false;
  } catch (error) {
    if (error instanceof OutOfBudget) return true;
    throw error;
  }
}

function isResponse({ type }: Message): boolean {
  return (
    type === 'AppendEntriesResponse' ||
    type === 'RequestVoteResponse' ||
    type === 'InstallSnapshotResponse'
  );
}

function sends({ effects }: StepEvent): boolean {
  return effects.some(({ type }) => type === 'send');
}

/**
 * True if a step changes a field of Raft. A submission's own fields do not count, because a counter of requests would
 * change in every step.
 */
function changesState({ before, state, changedFrom }: StepEvent): boolean {
  return (
    before === null ||
    changedFrom !== null ||
    before.currentTerm !== state.currentTerm ||
    before.votedFor !== state.votedFor ||
    before.role !== state.role ||
    before.commitIndex !== state.commitIndex ||
    before.lastApplied !== state.lastApplied ||
    snapshotIndex(before) !== snapshotIndex(state) ||
    !sameJson(before.matchIndex, state.matchIndex) ||
    !sameJson(before.nextIndex, state.nextIndex) ||
    !sameJson(before.votesGranted, state.votesGranted)
  );
}
