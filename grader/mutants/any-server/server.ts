/**
 * The handlers of a server. A request waits at the server that got it, whatever its role. That server forwards it to
 * the leader, and answers from its own copy of the replicated state: a write once it is applied, and a read once the
 * index that the leader has confirmed is applied.
 *
 * @module
 */
import type {
  Packet,
  Service,
  ServiceEffect,
  ServiceEnvironment,
  ServiceStep,
} from '../../../skeleton/contract/service.ts';
import {
  countConfirmation,
  currentWork,
  enqueue,
  type LastAppliedEntry,
  type LeaderWork,
  lead,
  questions,
} from './leader.ts';
import {
  type AnyRequest,
  type Inbound,
  type LoggedRequest,
  type RequestOutcome,
  sameRequest,
  send,
  withNewest,
} from './packets.ts';
import { execute, nothingApplied, recall, type StoreAndSessions } from './sessions.ts';
import { valueIn } from './store.ts';

const TICK_MS = 100;
/** A request waits for this many ticks. Its client may have crashed, and otherwise retries. */
const PATIENCE = 20;

type Waiter = AnyRequest & { readonly readIndex: number | null; readonly ticks: number };

type State = LastAppliedEntry & {
  readonly replicated: StoreAndSessions;
  readonly snapshotIndex: number;
  readonly waiting: readonly Waiter[];
  readonly work: LeaderWork | null;
  readonly ticking: boolean;
};

export const service: Service<State> = {
  start() {
    const indexes = { lastApplied: 0, appliedTerm: 0, snapshotIndex: 0 };
    return {
      state: { replicated: nothingApplied, ...indexes, waiting: [], work: null, ticking: false },
      effects: [],
    };
  },

  receive: (s, packet, env) =>
    settle(take({ ...s, work: currentWork(s.work, env) }, packet, env), env),

  proposed(s, _command, result, env) {
    const stale = result.accepted && result.term !== s.work?.term;
    const proposedIndex = result.accepted ? result.index : 0;
    return settle(
      silently(stale ? s : { ...s, work: s.work && { ...s.work, proposedIndex } }),
      env,
    );
  },

  apply(s, index, { term, payload }, env) {
    const requests =
      payload.kind === 'command' ? (payload.command as readonly LoggedRequest[]) : [];
    const replicated = requests.reduce(
      (before, request) => execute(before, request, env.limits.sessions),
      s.replicated,
    );
    const state = { ...s, replicated, lastApplied: index, appliedTerm: term };
    if (index - s.snapshotIndex < env.limits.logEntries) return settle(silently(state), env);
    const snapshot: ServiceEffect = { type: 'snapshot', index, data: replicated };
    return settle({ state: { ...state, snapshotIndex: index }, effects: [snapshot] }, env);
  },

  restore: (s, index, data, env) =>
    settle(
      silently({
        ...s,
        replicated: data as StoreAndSessions,
        lastApplied: index,
        snapshotIndex: index,
      }),
      env,
    ),

  statusChanged: (s, env) => settle(silently(s), env),

  timeout(s, env) {
    const aged = s.waiting.map((waiter) => ({ ...waiter, ticks: waiter.ticks + 1 }));
    const waiting = aged.filter(({ ticks }) => ticks < PATIENCE);
    const work = currentWork(s.work, env);
    const effects = work ? questions(work, env) : [];
    return settle({ state: { ...s, waiting, work, ticking: false }, effects }, env);
  },
};

function take(s: State, { from, body }: Packet, env: ServiceEnvironment): ServiceStep<State> {
  const message = body as Inbound;
  switch (message.type) {
    case 'forward':
      return silently({ ...s, work: s.work && enqueue(s.work, message.request, from) });
    case 'question':
      if (env.raft.currentTerm > message.term) return silently(s);
      return { state: s, effects: [send(from, { ...message, type: 'confirmation' }, env)] };
    case 'confirmation':
      return silently({ ...s, work: s.work && countConfirmation(s.work, message, from) });
    case 'read-index': {
      // A leader has confirmed the index after the call began, so it is valid in any later term.
      const note = (waiter: Waiter): Waiter =>
        sameRequest(waiter, message)
          ? { ...waiter, readIndex: waiter.readIndex ?? message.index }
          : waiter;
      return silently({ ...s, waiting: s.waiting.map(note) });
    }
    default:
      return admit(s, message, env);
  }
}

function admit(s: State, request: AnyRequest, env: ServiceEnvironment): ServiceStep<State> {
  const waiter = { ...request, readIndex: null, ticks: 0 };
  const state = { ...s, waiting: withNewest(s.waiting, waiter) };
  if (outcomeOf(s, waiter) !== null) return silently(state);
  if (s.work) return silently({ ...state, work: enqueue(s.work, request, env.id) });
  const { leaderId } = env.raft;
  return {
    state,
    effects: leaderId === null ? [] : [send(leaderId, { type: 'forward', request }, env)],
  };
}

/** Returns the answer to a waiting request, or `null` if it must wait on. */
function outcomeOf(s: State, waiter: Waiter): RequestOutcome | null {
  if (waiter.type !== 'read') return recall(s.replicated, waiter);
  if (waiter.readIndex === null || waiter.readIndex > s.lastApplied) return null;
  return { type: 'done', output: valueIn(s.replicated.store, waiter.key) };
}

/** Ends each handler: does the leader's work, answers all requests that are ready, and keeps the timer running. */
function settle(
  { state: s, effects: earlier }: ServiceStep<State>,
  env: ServiceEnvironment,
): ServiceStep<State> {
  const work = currentWork(s.work, env);
  const led = work && lead(work, s, env);
  const effects: ServiceEffect[] = [...earlier, ...(led?.effects ?? [])];
  const waiting: Waiter[] = [];
  for (const waiter of s.waiting) {
    const outcome = outcomeOf(s, waiter);
    const { leaderId } = env.raft;
    if (outcome === null) waiting.push(waiter);
    else effects.push(send(waiter.client, { number: waiter.number, outcome, leaderId }, env));
  }
  const ticking = s.ticking || waiting.length > 0 || Boolean(led?.state.open);
  if (ticking && !s.ticking) effects.push({ type: 'setTimer', ms: TICK_MS });
  return { state: { ...s, work: led?.state ?? null, waiting, ticking }, effects };
}

function silently(state: State): ServiceStep<State> {
  return { state, effects: [] };
}
