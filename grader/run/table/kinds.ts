/** The columns of the decision table, which are the kinds of input, and the kinds of outcome in its cells. */
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Effect,
  InstallSnapshotResponse,
  Message,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';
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

/** Whether the entries conflict, where they end, and how far the request commits. */
function entriesOf(state: ServerState, m: AppendEntriesRequest): string {
  const end = m.prevLogIndex + m.entries.length;
  const conflicts = m.entries.some(({ term }, at) => {
    const index = m.prevLogIndex + 1 + at;
    return index <= lastIndex(state) && !matches(state, index, term);
  });
  const isNews = m.leaderCommit > state.commitIndex;
  const commit = isNews && m.leaderCommit > end ? `far ${end < state.commitIndex}` : isNews;
  return `${conflicts} ${m.entries.length > 0} ${order(end, lastIndex(state))} ${commit}`;
}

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
  const vote = state.votedFor === before.votedFor || state.votedFor !== null;
  const kinds = new Set(effects.map((effect) => effectOf(effect, state)));
  return `${state.role} ${vote} ${changes} ${[...kinds]}`;
}

const NUMBERS: readonly ((state: ServerState) => number)[] = [
  (state) => state.currentTerm,
  (state) => state.commitIndex,
  snapshotIndex,
  lastIndex,
  ({ role, votesGranted }) => (role === 'candidate' ? votesGranted.length : 0),
  ({ role, matchIndex }) =>
    role === 'leader' ? Object.values(matchIndex).reduce((sum, one) => sum + one, 0) : 0,
];

function effectOf(effect: Effect, state: ServerState): string {
  if (effect.type === 'setTimer' || effect.type === 'cancelTimer')
    return effect.type + effect.timer;
  if (effect.type !== 'send') return effect.type;
  const m = effect.message;
  const says = m.type === 'RequestVoteResponse' ? m.voteGranted : 'success' in m && m.success;
  return `${m.type} ${order(m.term, state.currentTerm)} ${says}`;
}

/** Where an index lies among the end of the snapshot, the commit index and the end of the log. */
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
