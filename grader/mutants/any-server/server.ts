/**
 * The handlers of a server. A request waits at the server that got it, whatever its role. That server forwards it to
 * the leader, and answers from its own copy of the replicated state: an order once it is applied, and a read once the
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
  currentOffice,
  enqueue,
  lead,
  type Office,
  questions,
  type Reached,
} from './leader.ts';
import {
  type Errand,
  type Inbound,
  type Order,
  type Resolution,
  sameTicket,
  send,
  withNewest,
} from './packets.ts';
import { type Books, emptyBooks, execute, recall } from './sessions.ts';
import { valueIn } from './store.ts';

const TICK_MS = 100;
/** A request waits for this many ticks. Its client may have crashed, and otherwise retries. */
const PATIENCE = 20;

type Guest = Errand & { readonly readIndex: number | null; readonly ticks: number };

type Host = Reached & {
  readonly replicated: Books;
  readonly snapshotIndex: number;
  readonly waiting: readonly Guest[];
  readonly office: Office | null;
  readonly ticking: boolean;
};

export const service: Service<Host> = {
  start() {
    const indexes = { lastApplied: 0, appliedTerm: 0, snapshotIndex: 0 };
    return {
      state: { replicated: emptyBooks, ...indexes, waiting: [], office: null, ticking: false },
      effects: [],
    };
  },

  receive: (s, packet, env) =>
    settle(take({ ...s, office: currentOffice(s.office, env) }, packet, env), env),

  proposed(s, _command, result, env) {
    const stale = result.accepted && result.term !== s.office?.term;
    const proposedIndex = result.accepted ? result.index : 0;
    return settle(
      silently(stale ? s : { ...s, office: s.office && { ...s.office, proposedIndex } }),
      env,
    );
  },

  apply(s, index, { term, payload }, env) {
    const orders = payload.kind === 'command' ? (payload.command as readonly Order[]) : [];
    const replicated = orders.reduce(
      (books, order) => execute(books, order, env.limits.sessions),
      s.replicated,
    );
    const state = { ...s, replicated, lastApplied: index, appliedTerm: term };
    if (index - s.snapshotIndex < env.limits.logEntries) return settle(silently(state), env);
    const snapshot: ServiceEffect = { type: 'snapshot', index, data: replicated };
    return settle({ state: { ...state, snapshotIndex: index }, effects: [snapshot] }, env);
  },

  restore: (s, index, data, env) =>
    settle(
      silently({ ...s, replicated: data as Books, lastApplied: index, snapshotIndex: index }),
      env,
    ),

  statusChanged: (s, env) => settle(silently(s), env),

  timeout(s, env) {
    const aged = s.waiting.map((guest) => ({ ...guest, ticks: guest.ticks + 1 }));
    const waiting = aged.filter(({ ticks }) => ticks < PATIENCE);
    const office = currentOffice(s.office, env);
    const effects = office ? questions(office, env) : [];
    return settle({ state: { ...s, waiting, office, ticking: false }, effects }, env);
  },
};

function take(s: Host, { from, body }: Packet, env: ServiceEnvironment): ServiceStep<Host> {
  const message = body as Inbound;
  switch (message.type) {
    case 'forward':
      return silently({ ...s, office: s.office && enqueue(s.office, message.errand, from) });
    case 'question':
      if (env.raft.currentTerm > message.term) return silently(s);
      return { state: s, effects: [send(from, { ...message, type: 'confirmation' }, env)] };
    case 'confirmation':
      return silently({ ...s, office: s.office && countConfirmation(s.office, message, from) });
    case 'read-index': {
      // A leader has confirmed the index after the call began, so it is valid in any later term.
      const note = (guest: Guest): Guest =>
        sameTicket(guest, message)
          ? { ...guest, readIndex: guest.readIndex ?? message.index }
          : guest;
      return silently({ ...s, waiting: s.waiting.map(note) });
    }
    default:
      return admit(s, message, env);
  }
}

function admit(s: Host, errand: Errand, env: ServiceEnvironment): ServiceStep<Host> {
  const guest = { ...errand, readIndex: null, ticks: 0 };
  const state = { ...s, waiting: withNewest(s.waiting, guest) };
  if (resolve(s, guest) !== null) return silently(state);
  if (s.office) return silently({ ...state, office: enqueue(s.office, errand, env.id) });
  const { leaderId } = env.raft;
  return {
    state,
    effects: leaderId === null ? [] : [send(leaderId, { type: 'forward', errand }, env)],
  };
}

/** Returns the answer to a waiting request, or `null` if it must wait on. */
function resolve(s: Host, guest: Guest): Resolution | null {
  if (guest.type !== 'read') return recall(s.replicated, guest);
  if (guest.readIndex === null || guest.readIndex > s.lastApplied) return null;
  return { type: 'done', output: valueIn(s.replicated.store, guest.key) };
}

/** Ends each handler: does the leader's work, answers all requests that are ready, and keeps the timer running. */
function settle(
  { state: s, effects: earlier }: ServiceStep<Host>,
  env: ServiceEnvironment,
): ServiceStep<Host> {
  const office = currentOffice(s.office, env);
  const led = office && lead(office, s, env);
  const effects: ServiceEffect[] = [...earlier, ...(led?.effects ?? [])];
  const waiting: Guest[] = [];
  for (const guest of s.waiting) {
    const resolution = resolve(s, guest);
    const { leaderId } = env.raft;
    if (resolution === null) waiting.push(guest);
    else effects.push(send(guest.client, { number: guest.number, resolution, leaderId }, env));
  }
  const ticking = s.ticking || waiting.length > 0 || Boolean(led?.state.poll);
  if (ticking && !s.ticking) effects.push({ type: 'setTimer', ms: TICK_MS });
  return { state: { ...s, office: led?.state ?? null, waiting, ticking }, effects };
}

function silently(state: Host): ServiceStep<Host> {
  return { state, effects: [] };
}
