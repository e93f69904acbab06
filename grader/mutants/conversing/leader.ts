/** A leader: handling client requests, committing entries and stepping down. */
import type {
  AppendEntriesResponse,
  Effect,
  Environment,
  InstallSnapshotResponse,
  Json,
  Payload,
  ServerId,
  Step,
} from '../../../skeleton/contract/index.ts';
import { answered, installed, peerOf, takeTurn } from './conversation.ts';
import { applyCommitted, configuration, isMajority, lastIndex, persist, termAt } from './log.ts';
import { type Peer, type Server, stepDown, updateTerm } from './server.ts';

const armHeartbeatTimer: Effect = { type: 'setTimer', timer: 'heartbeat', ms: 45 };
/** The number of heartbeats without a majority after which a leader steps down. */
const LEASE_BEATS = 12;
/** The number of heartbeats after which a leader sends its `commitIndex` again. */
const REMINDER_BEATS = 10;

/** Becomes leader and appends a no-op. Its commit also commits all earlier entries (§5.4.2, §8). */
export function lead(s: Server, env: Environment): Step<Server> {
  const leader: Server = { ...s, role: 'leader', leaderId: env.id, peers: {}, beats: 0 };
  const { state, effects } = append(leader, { kind: 'noop' }, env);
  return {
    state,
    effects: [{ type: 'cancelTimer', timer: 'election' }, armHeartbeatTimer, ...effects],
  };
}

/** Sends heartbeats and retries timed-out requests. Heartbeats use `prevLogIndex` 0, so they match every log. */
export function heartbeatTimeout(s: Server, env: Environment): Step<Server> {
  if (s.role !== 'leader') return { state: s, effects: [] };
  const { servers } = configuration(s, env);
  const beats = s.beats + 1;
  const isNear = (id: ServerId) => id === env.id || beats - peerOf(s, id).contact <= LEASE_BEATS;
  if (!isMajority(servers, isNear)) return stepDown(s, env);

  const nothing = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  const heartbeats = servers
    .filter((to) => to !== env.id)
    .map((to): Effect => {
      const head = { from: env.id, to, term: s.currentTerm };
      return { type: 'send', message: { type: 'AppendEntriesRequest', ...head, ...nothing } };
    });
  const peers = beats % REMINDER_BEATS === 0 ? withoutCommits(s.peers) : s.peers;
  const { state, effects } = proceed({ ...s, beats, peers }, env);
  return { state, effects: [armHeartbeatTimer, ...heartbeats, ...effects] };
}

/**
 * Forgets which `commitIndex` the peers have learned. A restart erases it, and a late response to an earlier request
 * looks like the response to the request that carried it.
 */
function withoutCommits(peers: Server['peers']): Server['peers'] {
  return Object.fromEntries(
    Object.entries(peers).map(([id, peer]) => [id, { ...peer, commit: -1 }]),
  );
}

/** Appends a command (§5.3). */
export function clientRequest(s: Server, command: Json, env: Environment): Step<Server> {
  return s.role === 'leader' ? accept(s, { kind: 'command', command }, env) : reject(s);
}

/** Accepts a single-server change once the previous change and an entry from this term are committed. */
export function changeServers(
  s: Server,
  servers: readonly ServerId[],
  env: Environment,
): Step<Server> {
  const now = configuration(s, env);
  const added = servers.filter((id) => !now.servers.includes(id));
  const removed = now.servers.filter((id) => !servers.includes(id));
  const isOneChange = added.length + removed.length === 1;
  const isSet = servers.length > 0 && new Set(servers).size === servers.length;
  const isSettled = now.index <= s.commitIndex && termAt(s, s.commitIndex) === s.currentTerm;
  const mayChange = s.role === 'leader' && isOneChange && isSet && isSettled;
  return mayChange ? accept(s, { kind: 'config', servers }, env) : reject(s);
}

/** Handles a response to entries. Any response shows that the follower is up. */
export function handleAppendEntriesResponse(
  s: Server,
  m: AppendEntriesResponse,
  env: Environment,
): Step<Server> {
  const peer = s.peers[m.from];
  if (m.term !== s.currentTerm || peer === undefined) return updateTerm(s, m.term, env);
  const heard = { ...peer, contact: s.beats };
  const next = answered(heard, m);
  if (next === null) return { state: withPeer(s, m.from, heard), effects: [] };
  return proceed(withPeer(s, m.from, next), env);
}

export function handleInstallSnapshotResponse(
  s: Server,
  m: InstallSnapshotResponse,
  env: Environment,
): Step<Server> {
  const peer = s.peers[m.from];
  if (m.term !== s.currentTerm || peer === undefined) return updateTerm(s, m.term, env);
  const next = installed({ ...peer, contact: s.beats }, m);
  return next === null ? { state: s, effects: [] } : proceed(withPeer(s, m.from, next), env);
}

function withPeer(s: Server, id: ServerId, peer: Peer): Server {
  return { ...s, peers: { ...s.peers, [id]: peer } };
}

function accept(s: Server, payload: Payload, env: Environment): Step<Server> {
  const { state, effects } = append(s, payload, env);
  const accepted: Effect = { type: 'accepted', index: lastIndex(s) + 1, term: s.currentTerm };
  return { state, effects: [...effects, accepted] };
}

function reject(s: Server): Step<Server> {
  return { state: s, effects: [{ type: 'rejected', leaderId: s.leaderId }] };
}

function append(s: Server, payload: Payload, env: Environment): Step<Server> {
  const longer: Server = { ...s, log: [...s.log, { term: s.currentTerm, payload }] };
  const { state, effects } = proceed(longer, env);
  return { state, effects: [persist(longer), ...effects] };
}

/** Commits entries and sends the next requests, after the leader has learned something. */
function proceed(s: Server, env: Environment): Step<Server> {
  const { servers, index } = configuration(s, env);
  const applied = applyCommitted({ ...s, commitIndex: committed(s, servers, env) });
  const turns = servers.filter((to) => to !== env.id).map((to) => takeTurn(applied.state, to, env));
  const state: Server = {
    ...applied.state,
    peers: Object.fromEntries(turns.map(({ to, peer }) => [to, peer])),
    nextIndex: Object.fromEntries(turns.map(({ to, peer }) => [to, peer.next])),
    matchIndex: Object.fromEntries(turns.map(({ to, peer }) => [to, peer.match])),
  };
  const effects = [...applied.effects, ...turns.flatMap((turn) => turn.effects)];
  const isRemoved = !servers.includes(env.id) && index <= state.commitIndex;
  if (!isRemoved) return { state, effects };
  const left = leave(state, servers, env);
  return { state: left.state, effects: [...effects, ...left.effects] };
}

/** The highest index of this term that a majority has. A removed leader does not count itself (dissertation §4.2.2). */
function committed(s: Server, servers: readonly ServerId[], env: Environment): number {
  for (let N = lastIndex(s); N > s.commitIndex && termAt(s, N) === s.currentTerm; N -= 1) {
    if (isMajority(servers, (id) => id === env.id || peerOf(s, id).match >= N)) return N;
  }
  return s.commitIndex;
}

/**
 * Tells the other servers that the leader is leaving. The one with the longest log is told last and starts an election.
 */
function leave(s: Server, servers: readonly ServerId[], env: Environment): Step<Server> {
  const heirs = [...servers].sort((a, b) => peerOf(s, b).match - peerOf(s, a).match);
  const messages = [...heirs].reverse().map((to): Effect => {
    const name = to === heirs[0] ? 'TimeoutNow' : 'LeaderGone';
    const head = { from: env.id, to, term: s.currentTerm };
    return { type: 'send', message: { type: 'Custom', ...head, name, body: null } };
  });
  const { state, effects } = stepDown(s, env);
  return { state, effects: [...messages, ...effects] };
}
