/** A Raft for labs 2A to 2G without layers, written from the handouts alone. */
import type { Bodies, Named } from '../../../skeleton/contract/extensions.ts';
import type { Custom, Environment, Raft, Step } from '../../../skeleton/contract/index.ts';
import * as election from './election.ts';
import * as follower from './follower.ts';
import * as leader from './leader.ts';
import { Draft, type DraftState } from './server.ts';

const BLANK: DraftState = {
  currentTerm: 0,
  votedFor: null,
  log: [],
  snapshot: null,
  role: 'follower',
  leaderId: null,
  commitIndex: 0,
  lastApplied: 0,
  votesGranted: [],
  nextIndex: {},
  matchIndex: {},
  preVotes: null,
  now: 0,
  heardAt: {},
  commits: [],
  transfer: null,
  wanted: null,
};
const STORED = ['currentTerm', 'votedFor', 'log', 'snapshot'] as const;

/** Runs a handler, and persists its changes before all other effects. */
function step(before: DraftState, env: Environment, handle: (s: Draft) => void): Step<DraftState> {
  const server = new Draft(before, env);
  handle(server);
  const { state, effects } = server;
  const { currentTerm, votedFor, log, snapshot } = state;
  if (STORED.some((field) => state[field] !== before[field])) {
    effects.unshift({ type: 'persist', state: { currentTerm, votedFor, log, snapshot } });
  }
  return { state, effects };
}

function on<I>(handle: (s: Draft, input: I) => void) {
  return (state: DraftState, input: I, env: Environment): Step<DraftState> =>
    step(state, env, (s) => handle(s, input));
}

const is = <N extends keyof Bodies>(m: Custom, name: N): m is Named<N> => m.name === name;

export const raft: Raft<DraftState> = {
  restart: (disk, env) =>
    step({ ...BLANK, ...disk }, env, (s) => {
      if (disk?.snapshot) follower.restore(s, disk.snapshot);
      s.armElection();
    }),
  electionTimeout: (state, env) => step(state, env, election.ask),
  heartbeatTimeout: (state, env) =>
    step(state, env, state.role === 'leader' ? leader.heartbeat : follower.endLease),
  handleRequestVoteRequest: on(election.onVoteRequest),
  handleRequestVoteResponse: on(election.onVoteResponse),
  handleAppendEntriesRequest: on(follower.onAppend),
  handleAppendEntriesResponse: on(leader.onResponse),
  handleInstallSnapshotRequest: on(follower.onSnapshot),
  handleInstallSnapshotResponse: on(leader.onResponse),
  clientRequest: on((s, command) => leader.propose(s, { kind: 'command', command })),
  changeServers: on(leader.changeServers),
  takeSnapshot: (state, index, data, env) =>
    step(state, env, (s) => follower.takeSnapshot(s, index, data)),
  handleCustom: on((s, m) => {
    if (is(m, 'PreVoteRequest')) election.onPreVoteRequest(s, m);
    if (is(m, 'PreVoteResponse') && s.sees(m.term) && m.body.granted)
      election.countPreVote(s, m.from);
    if (is(m, 'TimeoutNow') && s.sees(m.term)) election.campaign(s);
    if (is(m, 'TransferLeadership')) leader.transfer(s, m.body.to);
    if (is(m, 'Reconfigure')) leader.reconfigure(s, m.body);
  }),
};
