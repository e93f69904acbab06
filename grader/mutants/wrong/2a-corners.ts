/** Mutants of lab 2A: rare cases of elections, such as rival candidates, late responses and long terms. */
import { change, mutantsOf } from '../mutant.ts';
import { elections } from '../right/elections.ts';

const MAJORITY = 'Math.floor(servers / 2) + 1';
const FOLLOWS = "follows ? s : { ...s, role: 'follower', leaderId }";
const LEADER_STARTS = 'matchIndex: forEach(others, 0),';

export const mutants2ACorners = mutantsOf('2A', {
  'timeouts-double': {
    story: `A server doubles its election timeout after each election without a winner. If a majority is available again
      after a minute, the next election comes only after another minute.`,
    source: 'the handout of lab 2A; backoff without a limit',
    edits: [
      change.election(
        'votesGranted: [env.id],',
        'votesGranted: [env.id],\n    tries: (state.tries ?? 0) + 1,',
      ),
      change.election(
        'persist(candidate), armElectionTimer(env),',
        'persist(candidate), { ...armElectionTimer(env), ms: armElectionTimer(env).ms * 2 ** (candidate.tries - 1) },',
      ),
      change.election(LEADER_STARTS, `${LEADER_STARTS}\n    tries: 0,`),
      change.replication(
        FOLLOWS,
        FOLLOWS.replace("role: 'follower',", "role: 'follower', tries: 0,"),
      ),
    ],
  },
  'timeout-drawn-at-boot': {
    story: `Each server draws its election timeout once and keeps it. Two servers with nearly equal timeouts split the
      vote in every term.`,
    source: '§5.2',
    edits: [
      ...elections['timer-drawn-per-election'].edits,
      change.election(
        'votesGranted: [env.id],\n    timeoutMs: drawTimeout(env),',
        'votesGranted: [env.id],',
      ),
    ],
  },
  'keeps-the-votes-of-the-last-election': {
    story: `A candidate that starts another election keeps the votes from the previous one. It becomes leader with votes
      that were granted in another term.`,
    source: 'Figure 2, Candidates',
    edits: change.election(
      'votesGranted: [env.id],',
      'votesGranted: [env.id, ...state.votesGranted.filter((id) => id !== env.id)],',
    ),
  },
  'one-refusal-ends-the-candidacy': {
    story: `A candidate gives up after the first denied vote. One server that has voted for another candidate or has a
      newer log is enough to stop an election.`,
    source: '§5.2; nebula#2297',
    edits: change.election(
      '  if (!counts) {\n',
      `  if (s.role === 'candidate' && thisTerm && !m.voteGranted) {
    return { state: { ...s, role: 'follower' }, effects: [] };
  }
  if (!counts) {
`,
    ),
  },
  'yields-to-a-rival': {
    story: `A candidate becomes a follower when another candidate of the same term requests its vote. It ignores the
      votes that arrive later, and the other candidate does not get them either.`,
    source: '§5.2',
    edits: change.election(
      'const next = grant && s.votedFor === null ? { ...s, votedFor: m.from } : s;',
      `const chosen = grant && s.votedFor === null ? { ...s, votedFor: m.from } : s;
  const next = thisTerm && s.role === 'candidate' ? { ...chosen, role: 'follower' } : chosen;`,
    ),
  },
  'names-whom-it-voted-for': {
    story: `A server sets leaderId to the candidate that it voted for. It sends clients to a server that may have lost
      the election.`,
    source: 'the contract, `leaderId`',
    edits: change.election('votedFor: m.from', 'votedFor: m.from, leaderId: m.from'),
  },
  'leader-outlives-its-term': {
    story: 'A newer term does not clear leaderId. A deposed leader sends its clients to itself.',
    source: 'the contract, `leaderId`',
    edits: change.term("null, role: 'follower', leaderId: null", "null, role: 'follower'"),
  },
  'deposed-by-a-vote-answer-sleeps': {
    story: `A leader that is deposed by a late response to a vote request does not start its election timer. If no new
      leader reaches it, it waits forever.`,
    source: '§5.2',
    edits: change.election('      ...timersAfter(state, s, { restart: false }, env),\n', ''),
  },
  'deposed-by-a-heartbeat-sleeps': {
    story: `A leader that is deposed by a heartbeat starts its election timer only with the next heartbeat. If the new
      leader fails before that, the server waits forever.`,
    source: '§5.2',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      "...(state.role === 'leader' ? [{ type: 'cancelTimer', timer: 'heartbeat' }] : timersAfter(state, stored.state, { restart: true }, env)),",
    ),
  },
  'deposed-by-its-vote-sleeps': {
    story: `A leader that steps down to vote for a candidate does not start its election timer. If the candidate does
      not win, the server waits forever.`,
    source: '§5.2',
    edits: change.election(
      '...timersAfter(state, next, { restart: grant }, env),',
      "...(state.role === 'leader' && next.role !== 'leader' ? [cancelTimer('heartbeat')] : timersAfter(state, next, { restart: grant }, env)),",
    ),
  },
  'lease-is-never-renewed': {
    story: `A leader steps down after 100 heartbeats, although all followers respond. This causes a needless election.`,
    source: '§5.2; leases',
    edits: [
      change.election(LEADER_STARTS, `${LEADER_STARTS}\n    beats: 0,`),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env)',
        `  if (s.beats >= 100) {
    const tired = { ...s, role: 'follower', leaderId: null };
    return { state: tired, effects: timersAfter(s, tired, { restart: true }, env) };
  }
  return { state: { ...s, beats: s.beats + 1 }, effects: [...replicateToAll(s, env)`,
      ),
    ],
  },
  'gives-up-on-the-silent': {
    story: `A leader sends no more heartbeats to a follower that has not responded to 100 of them. If only the responses
      were lost, the follower starts an election against a working leader.`,
    source: 'the handout of lab 2A',
    edits: [
      change.election(LEADER_STARTS, `${LEADER_STARTS}\n    silence: {},`),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env)',
        `  const silence = Object.fromEntries(
    peers(s, env).map((peer) => [peer, (s.silence[peer] ?? 0) + 1]),
  );
  const leader = { ...s, silence };
  return { state: leader, effects: [...replicateToAll(leader, env)`,
      ),
      change.replication(
        'return peers(s, env).map((peer) => replicate(s, peer, env));',
        'const awake = peers(s, env).filter((peer) => (s.silence[peer] ?? 0) < 100);\n  return awake.map((peer) => replicate(s, peer, env));',
      ),
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `if (counts) {
    const heard = { ...s, silence: { ...s.silence, [m.from]: 0 } };
    return m.success ? advance(heard, m, env) : goBack(heard, m, env);
  }`,
      ),
    ],
  },
  'three-of-six-elect': {
    story: `Majorities come from a table in which the majority of six servers is three. A cluster of six can elect two
      leaders in one term. All other sizes are correct.`,
    source: '§5.2',
    edits: change.quorum(MAJORITY, '[1, 1, 2, 2, 3, 3, 3, 4][servers] ?? 5'),
  },
  'stands-in-a-term-that-has-a-leader': {
    story: `A server that has not voted in its current term starts an election in that term instead of the next one. The
      term may already have a leader, for which the other servers have voted.`,
    source: 'Figure 2, Candidates',
    edits: change.election(
      'currentTerm: state.currentTerm + 1,',
      'currentTerm: state.currentTerm > 0 && state.votedFor === null ? state.currentTerm : state.currentTerm + 1,',
    ),
  },
  'timeout-doubles-after-ten-lost-elections': {
    story: `After ten lost elections in a row, a candidate doubles its election timeout each time. A server that was
      partitioned for a minute starts the next election a minute later.`,
    source: 'exponential backoff; the handout of lab 2A',
    edits: [
      change.election(
        'const candidate: ServerState = {\n    ...state,',
        "const candidate: ServerState = {\n    ...state,\n    lost: state.role === 'candidate' ? (state.lost ?? 0) + 1 : 0,",
      ),
      change.election(
        'persist(candidate), armElectionTimer(env),',
        'persist(candidate), [armElectionTimer(env)].map((timer) => ({ ...timer, ms: timer.ms * 2 ** Math.max(0, candidate.lost - 10) }))[0],',
      ),
    ],
  },
});
