/**
 * The first idea of the primer, which is not Raft: a server applies each command at once, and passes it on. It runs on
 * the same engine, so it uses Raft's state and messages.
 */
import type {
  Effect,
  LogEntry,
  Raft,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';
import type { Judged } from '../../run/search/player.ts';
import { emptyDisk } from '../../trace/log.ts';

const EMPTY: ServerState = {
  ...emptyDisk,
  role: 'follower',
  leaderId: null,
  commitIndex: 0,
  lastApplied: 0,
  votesGranted: [],
  nextIndex: {},
  matchIndex: {},
};

function applyAtOnce(state: ServerState, entries: readonly LogEntry[]): Step {
  const log = [...state.log, ...entries];
  return {
    state: { ...state, log, commitIndex: log.length, lastApplied: log.length },
    effects: entries.map((entry, at) => ({
      type: 'apply',
      index: state.log.length + at + 1,
      entry,
    })),
  };
}

const ignore = (state: ServerState): Step => ({ state, effects: [] });

const raft: Raft = {
  restart: () => ignore(EMPTY),
  clientRequest(before, command, { id: from, servers }) {
    const entries: LogEntry[] = [{ term: 0, payload: { kind: 'command', command } }];
    const { state, effects } = applyAtOnce(before, entries);
    const unused = { term: 0, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
    const copies = servers
      .filter((to) => to !== from)
      .map((to): Effect => {
        return {
          type: 'send',
          message: { type: 'AppendEntriesRequest', from, to, entries, ...unused },
        };
      });
    const accepted: Effect = { type: 'accepted', index: state.log.length, term: 0 };
    return { state, effects: [accepted, ...effects, ...copies] };
  },
  handleAppendEntriesRequest: (state, { entries }) => applyAtOnce(state, entries),
  electionTimeout: ignore,
  heartbeatTimeout: ignore,
  handleRequestVoteRequest: ignore,
  handleRequestVoteResponse: ignore,
  handleAppendEntriesResponse: ignore,
  handleInstallSnapshotRequest: ignore,
  handleInstallSnapshotResponse: ignore,
  takeSnapshot: ignore,
  changeServers: ignore,
};

/** No property judges it, because it breaks most of them. */
export const copier: Judged = {
  subject: {
    boot: () => ({ raft, beginCall: () => 0, endCall: () => {} }),
    explain(thrown) {
      throw thrown;
    },
  },
  properties: [],
};
