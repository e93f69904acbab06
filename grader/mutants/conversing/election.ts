/** Elections (§5.2, §5.4.1). A server that knows a leader does not vote. */
import type {
  Custom,
  Effect,
  Environment,
  RequestVoteRequest,
  RequestVoteResponse,
  Step,
} from '../../../skeleton/contract/index.ts';
import { lead } from './leader.ts';
import { configuration, isMajority, lastIndex, persist, termAt } from './log.ts';
import { armElectionTimer, type Server, updateTerm } from './server.ts';

/** Starts an election, unless this server was removed. */
export function electionTimeout(s: Server, env: Environment): Step<Server> {
  if (s.role === 'leader') return { state: s, effects: [] };
  const { servers, index } = configuration(s, env);
  // Until its removal is committed, this server may be the only one that can win (dissertation §4.2.2).
  const mayStart = servers.includes(env.id) || (servers.length > 0 && index > s.commitIndex);
  if (!mayStart) {
    return { state: { ...s, role: 'follower', leaderId: null }, effects: [armElectionTimer(env)] };
  }

  const term = s.currentTerm + 1;
  const newTerm: Server = { ...s, role: 'candidate', currentTerm: term, votedFor: null };
  const state: Server = { ...newTerm, votedFor: env.id, leaderId: null, votesGranted: [env.id] };
  const stored = [persist(newTerm), persist(state)];
  if (isMajority(servers, (server) => server === env.id)) {
    const leader = lead(state, env);
    return { state: leader.state, effects: [...stored, ...leader.effects] };
  }
  const lastLogIndex = lastIndex(s);
  const last = { lastLogIndex, lastLogTerm: termAt(s, lastLogIndex) };
  const requests = servers
    .filter((to) => to !== env.id)
    .map((to): Effect => {
      const message = { type: 'RequestVoteRequest', from: env.id, to, term, ...last } as const;
      return { type: 'send', message };
    });
  return { state, effects: [...stored, armElectionTimer(env), ...requests] };
}

/** Votes, unless this server knows a leader. A leader therefore never votes. */
export function handleRequestVoteRequest(
  s: Server,
  m: RequestVoteRequest,
  env: Environment,
): Step<Server> {
  const reply = (term: number, voteGranted: boolean): Effect => {
    const head = { from: env.id, to: m.from, term };
    return { type: 'send', message: { type: 'RequestVoteResponse', ...head, voteGranted } };
  };
  const hasOtherLeader = s.leaderId !== null && s.leaderId !== m.from;
  if (hasOtherLeader || m.term < s.currentTerm) {
    return { state: s, effects: [reply(s.currentTerm, false)] };
  }

  const { state, effects } = updateTerm(s, m.term, env);
  const lastLogTerm = termAt(state, lastIndex(state));
  const isUpToDate =
    m.lastLogTerm > lastLogTerm ||
    (m.lastLogTerm === lastLogTerm && m.lastLogIndex >= lastIndex(state));
  const isFree = state.votedFor === null || state.votedFor === m.from;
  if (!isUpToDate || !isFree) return { state, effects: [...effects, reply(m.term, false)] };
  const voted = { ...state, votedFor: m.from };
  return {
    state: voted,
    effects: [...effects, persist(voted), reply(m.term, true), armElectionTimer(env)],
  };
}

/** Becomes leader with the votes of a majority of the newest configuration. */
export function handleRequestVoteResponse(
  s: Server,
  m: RequestVoteResponse,
  env: Environment,
): Step<Server> {
  if (m.term > s.currentTerm) return updateTerm(s, m.term, env);
  const counts = s.role === 'candidate' && m.term === s.currentTerm && m.voteGranted;
  if (!counts) return { state: s, effects: [] };
  const votesGranted = [...new Set([...s.votesGranted, m.from])];
  const state = { ...s, votesGranted };
  const { servers } = configuration(s, env);
  const isElected = isMajority(servers, (server) => votesGranted.includes(server));
  return isElected ? lead(state, env) : { state, effects: [] };
}

/** The leader has left the cluster. This server may vote again, or starts an election if the leader chose it. */
export function handleCustom(s: Server, m: Custom, env: Environment): Step<Server> {
  if (m.term !== s.currentTerm || m.from !== s.leaderId) return { state: s, effects: [] };
  const state = { ...s, leaderId: null };
  return m.name === 'TimeoutNow' ? electionTimeout(state, env) : { state, effects: [] };
}
