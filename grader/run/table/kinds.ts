/**
 * Sorts the inputs and the outcomes of the decision table into kinds. The table tries each kind of input in each
 * situation of a server, so these kinds are its columns.
 *
 * A kind is a string that leaves out the numbers, and keeps how they compare with those of the server. For example,
 * `RequestVoteRequest 1 0-1` is a request of a newer term (1), whose last entry has the same term (0) and a lower index
 * (-1). The strings are only compared, and nobody reads them.
 */

import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Effect,
  InstallSnapshotResponse,
  Message,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';
import { sum } from '../../base/sum.ts';
import type { Input } from '../../trace/event.ts';
import { lastIndex, lastTerm, matches, snapshotIndex } from '../../trace/log.ts';
import type { ServerSituation } from './situation.ts';

/** The kind of an input: how its terms and indexes compare with those of the server. */
export function kindOfInput(situation: ServerSituation, input: Input): string {
  const { state } = situation;
  if (input.type === 'takeSnapshot') return `takeSnapshot ${place(input.index, state)}`;
  if (input.type !== 'deliver') return input.type;
  const { type, term } = input.message;
  return `${type} ${order(term, state.currentTerm)} ${contentOf(situation, input.message)}`;
}

/** The kind of a message, apart from its type and term. A request of an old term needs less detail. */
function contentOf(situation: ServerSituation, m: Message): string {
  const { state } = situation;
  const isOld = m.term < state.currentTerm;
  switch (m.type) {
    case 'RequestVoteRequest':
      return order(m.lastLogTerm, lastTerm(state)) + order(m.lastLogIndex, lastIndex(state));
    case 'RequestVoteResponse':
      return `${m.voteGranted}`;
    case 'AppendEntriesRequest': {
      const fits = matches(state, m.prevLogIndex, m.prevLogTerm);
      if (isOld) return `${fits} ${m.entries.length > 0}`;
      const rest = fits ? entriesOf(state, m) : `misfit ${m.leaderCommit > state.commitIndex}`;
      return `${place(m.prevLogIndex, state)} ${rest}`;
    }
    case 'InstallSnapshotRequest': {
      const { lastIncludedIndex: index, lastIncludedTerm: term } = m.snapshot;
      if (isOld) return `${index > state.commitIndex}`;
      return `${place(index, state)} ${matches(state, index, term)}`;
    }
    case 'AppendEntriesResponse':
    case 'InstallSnapshotResponse':
      return responseOf(situation, m);
    case 'Custom':
      return '';
  }
}

/**
 * The kind of a request that passes the consistency check: whether its entries conflict with the log, where they end,
 * and how far it commits.
 */
function entriesOf(state: ServerState, m: AppendEntriesRequest): string {
  const end = m.prevLogIndex + m.entries.length;
  const conflicts = m.entries.some(({ term }, at) => {
    const index = m.prevLogIndex + 1 + at;
    return index <= lastIndex(state) && !matches(state, index, term);
  });
  const commitsMore = m.leaderCommit > state.commitIndex;
  // The follower may commit only up to `end`, and must not lower its commit index to it.
  const commitsBeyondEnd = commitsMore && m.leaderCommit > end;
  const commit = commitsBeyondEnd ? `far ${end < state.commitIndex}` : commitsMore;
  return `${conflicts} ${m.entries.length > 0} ${order(end, lastIndex(state))} ${commit}`;
}

/**
 * The kind of a response to entries or a snapshot. For a leader, it compares the acknowledged index, or the hint of a
 * rejection, with the highest index that this peer has acknowledged before.
 */
function responseOf(
  { state, acks }: ServerSituation,
  m: AppendEntriesResponse | InstallSnapshotResponse,
): string {
  const isRefusal = m.type === 'AppendEntriesResponse' ? !m.success : m.matchIndex === 0;
  if (state.role !== 'leader') return `${isRefusal}`;
  const known = acks[m.from] ?? 0;
  if (m.term !== state.currentTerm) return `${isRefusal} ${m.matchIndex > known}`;
  if (!isRefusal) return `${order(m.matchIndex, known)} ${place(m.matchIndex, state)}`;
  if (m.type === 'InstallSnapshotResponse' || m.conflictIndex === undefined)
    return `no ${known > 0}`;
  const hint = m.conflictIndex - 1;
  return `hint ${m.conflictTerm !== undefined} ${order(hint, known)} ${place(hint, state)}`;
}

/** The kind of an outcome: what has changed in which direction, and the kinds of the effects in their order. */
export function kindOfOutcome(before: ServerState, { state, effects }: Step): string {
  const changes = NUMBERS.map((read) => order(read(state), read(before))).join('');
  const keepsVote = state.votedFor === before.votedFor || state.votedFor !== null;
  const kinds = new Set(effects.map((effect) => effectOf(effect, state)));
  return `${state.role} ${keepsVote} ${changes} ${[...kinds]}`;
}

/** The numbers of a state for which an outcome tells whether they rose, fell or stayed. */
const NUMBERS: readonly ((state: ServerState) => number)[] = [
  (state) => state.currentTerm,
  (state) => state.commitIndex,
  snapshotIndex,
  lastIndex,
  ({ role, votesGranted }) => (role === 'candidate' ? votesGranted.length : 0),
  ({ role, matchIndex }) => (role === 'leader' ? sum(Object.values(matchIndex)) : 0),
];

/** The kind of an effect. For a message, it includes how its term compares, and whether it says yes. */
function effectOf(effect: Effect, state: ServerState): string {
  if (effect.type === 'setTimer' || effect.type === 'cancelTimer')
    return effect.type + effect.timer;
  if (effect.type !== 'send') return effect.type;
  const m = effect.message;
  const says = m.type === 'RequestVoteResponse' ? m.voteGranted : 'success' in m && m.success;
  return `${m.type} ${order(m.term, state.currentTerm)} ${says}`;
}

/** Says where an index lies in a server's log. `base` is the end of the snapshot, and `open` is not committed. */
function place(index: number, state: ServerState): string {
  if (index < snapshotIndex(state)) return 'compacted';
  if (index > lastIndex(state)) return 'beyond';
  if (index === lastIndex(state)) return 'last';
  if (index === snapshotIndex(state)) return 'base';
  return index > state.commitIndex ? 'open' : 'committed';
}

function order(one: number, other: number): string {
  return `${Math.sign(one - other)}`;
}
