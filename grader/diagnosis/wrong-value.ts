/**
 * Finds an earlier step that left a wrong value in the state, on which correct code then fails.
 *
 * For example, a leader sets `nextIndex` to 0. No rule forbids that, but its next heartbeat has an invalid
 * `prevLogIndex`. The report should point at the assignment, and not at the heartbeat. So we check a few invariants of
 * the state in the server's earlier steps.
 */
import type { ServerState } from '../../skeleton/contract/index.ts';
import { setOrLeft } from '../run/report/stall/duty.ts';
import type { StepEvent } from '../trace/event.ts';
import { handlerOf } from '../trace/handler.ts';
import { lastIndex, snapshotIndex } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import type { HandlerEvent } from './repeat-step.ts';

export interface WrongValue {
  readonly step: StepEvent;
  readonly field: keyof ServerState;
  /** Completes "In #7, s1 …". */
  readonly text: string;
  /** True if the line that set the field is to blame. False if some other code is missing, such as an `apply`. */
  readonly isSet: boolean;
}

interface StateInvariant {
  readonly field: keyof ServerState;
  /** The rules that a step can break because of this field. */
  readonly rules: readonly string[];
  /** The parts of an effect that it can make invalid. */
  readonly parts: readonly string[];
  /** The handlers that read the field, and so can crash because of it. By default all do; with `null`, none. */
  readonly readers?: RegExp | null;
  /**
   * Describes how the state after a step breaks the invariant; `null` if it holds.
   *
   * @param applied - The last index that the state machine has.
   */
  violation(step: StepEvent, applied: number): Pick<WrongValue, 'text' | 'isSet'> | null;
}

/** The handlers in which a leader sends entries. */
const SENDERS =
  /^(heartbeatTimeout|clientRequest|changeServers|handle(AppendEntries|InstallSnapshot)Response)$/;

const INVARIANTS: readonly StateInvariant[] = [
  {
    field: 'lastApplied',
    rules: ['apply-order', 'state-machine-safety'],
    parts: ['index', 'entry'],
    violation({ before, state }, applied) {
      const { lastApplied } = state;
      const covered = snapshotIndex(state);
      if (lastApplied === applied && applied < covered)
        return { text: `did not restore its snapshot up to index ${covered}`, isSet: false };
      const text = `${setOrLeft('lastApplied', before?.lastApplied, lastApplied)}, but its state machine is at index ${applied}`;
      return lastApplied === applied ? null : { text, isSet: lastApplied < applied };
    },
  },
  {
    field: 'commitIndex',
    rules: ['monotonic', 'apply-order', 'state-machine-safety'],
    parts: ['index', 'entry'],
    violation({ before, state: { commitIndex } }, applied) {
      const text = `${setOrLeft('commitIndex', before?.commitIndex, commitIndex)}, but its state machine is at index ${applied}`;
      return commitIndex < applied ? { text, isSet: true } : null;
    },
  },
  {
    field: 'nextIndex',
    rules: ['honest-requests'],
    parts: ['prevLogIndex', 'prevLogTerm', 'entries'],
    readers: SENDERS,
    violation({ before, state }) {
      const last = lastIndex(state);
      const all = state.role === 'leader' ? Object.entries(state.nextIndex) : [];
      const [peer, next = 0] = all.find(([, index]) => index < 1 || index > last + 1) ?? [];
      if (peer === undefined) return null;
      const text = `${setOrLeft(`nextIndex[${nameOf(peer)}]`, before?.nextIndex[peer], next)}, which is not between 1 and ${last + 1}`;
      return { text, isSet: true };
    },
  },
  everyPeerHas('nextIndex', ['prevLogIndex']),
  everyPeerHas('matchIndex', ['nextIndex', 'matchIndex']),
];

/**
 * The invariant that a leader has this index for each peer. A correct Raft may fill it in late, so a missing index
 * explains only an invalid effect, and no exception.
 */
function everyPeerHas(field: 'nextIndex' | 'matchIndex', parts: readonly string[]): StateInvariant {
  return {
    field,
    rules: [],
    parts,
    readers: null,
    violation({ server, before, state }) {
      const peers = Object.keys({ ...state.nextIndex, ...state.matchIndex });
      const peer = peers.find((one) => one !== server && state[field][one] === undefined);
      if (state.role !== 'leader' || peer === undefined) return null;
      const text = `was leader, but ended without ${field}[${nameOf(peer)}]`;
      return { text, isSet: before?.[field][peer] !== undefined };
    },
  };
}

/**
 * Looks for an invariant that can explain the failed step, and was broken just before it. Returns the step since which
 * it has been broken without interruption.
 *
 * @param symptom - The broken rule, which is empty for a crash, and the invalid part of the step, if there is one.
 */
export function wrongValueBefore(
  failed: HandlerEvent,
  steps: readonly StepEvent[],
  { rule, invalid }: { readonly rule: string; readonly invalid: readonly string[] | null },
): WrongValue | null {
  if (failed.input.type === 'restart') return null;
  const own = steps.filter(({ server, n }) => server === failed.server && n < failed.n);
  const sinceStart = own.slice(own.findLastIndex(({ before }) => before === null));
  const relevant = INVARIANTS.filter(({ rules, parts, readers }) => {
    if (failed.kind !== 'fault') return rules.includes(rule);
    if (invalid !== null) return invalid.some((field) => parts.includes(field));
    if (readers === null) return false;
    return readers === undefined || readers.test(handlerOf(failed.input));
  });
  // Each invariant that is broken now, with the step that broke it. The oldest comes first.
  const wrong = new Map<StateInvariant, WrongValue>();
  let applied = 0;
  for (const step of sinceStart) {
    for (const effect of step.effects) {
      if (effect.type === 'apply') applied = effect.index;
      if (effect.type === 'restore') applied = effect.snapshot.lastIncludedIndex;
    }
    for (const one of relevant) {
      const found = one.violation(step, applied);
      if (found === null) wrong.delete(one);
      else if (!wrong.has(one)) wrong.set(one, { ...found, step, field: one.field });
    }
  }
  return [...wrong.values()][0] ?? null;
}

/**
 * Explains a crash of a candidate that gets a vote, if its `nextIndex` from an earlier term lies beyond its log. The
 * text completes "In #7, s1 …".
 */
export function staleNextIndex(failed: HandlerEvent, steps: readonly StepEvent[]): string | null {
  const state = steps.findLast(({ server }) => server === failed.server)?.state;
  if (state?.role !== 'candidate' || handlerOf(failed.input) !== 'handleRequestVoteResponse')
    return null;
  const due = lastIndex(state) + 1;
  const [peer, next] = Object.entries(state.nextIndex).find(([, index]) => index > due) ?? [];
  if (peer === undefined) return null;
  return `still had nextIndex[${nameOf(peer)}] at ${next} from an earlier term, but a new leader must set it to ${due}`;
}

/** Explains a crash of a leader that had to send entries which only its snapshot has. Completes "In #7, …". */
export function dueSnapshot(failed: HandlerEvent, steps: readonly StepEvent[]): string | undefined {
  const state = steps.findLast(({ server }) => server === failed.server)?.state;
  if (state?.role !== 'leader' || !SENDERS.test(handlerOf(failed.input))) return undefined;
  const { input, server } = failed;
  const isServed = (one: string): boolean =>
    input.type === 'deliver' ? one === input.message.from : one !== server;
  const [peer, next] =
    Object.entries(state.nextIndex).find(
      ([one, index]) => isServed(one) && index <= snapshotIndex(state),
    ) ?? [];
  if (peer === undefined) return undefined;
  return `${nameOf(failed.server)} had nextIndex[${nameOf(peer)}] at ${next}, so ${nameOf(peer)} needed its snapshot`;
}
