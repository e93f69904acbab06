/** Mutants of lab 2A: election timers and heartbeats. */

import { elections } from '../correct/elections.ts';
import { change, mutantsOf } from '../mutant.ts';

const FOLLOWS = "follows ? s : { ...s, role: 'follower', leaderId }";
const LEADER_STARTS = 'matchIndex: forEach(others, 0),';

export const mutants2ATimers = mutantsOf('2A', {
  'timeouts-are-all-the-same': {
    story: `All election timeouts are 150 ms. Servers that start together split the vote in every term.`,
    source: '§5.2; hashicorp/raft#50',
    edits: change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 151;'),
  },
  'timeouts-are-much-the-same': {
    story: `All election timeouts lie within 4 ms of each other, which is less than a round trip. Votes split again and
      again.`,
    source: '§9.3; dissertation, chapter 9',
    edits: change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 154;'),
  },
  'candidate-gives-up': {
    story: `A candidate does not restart its election timer. After one split vote or one lost message, it waits forever.`,
    source: "Students' Guide, livelocks",
    edits: change.election('armElectionTimer(env), ', ''),
  },
  'refused-vote-restarts-the-timer': {
    story: `Every vote request resets the election timer, even if the server denies the vote. A candidate that cannot
      win then prevents all elections, even if another server could win.`,
    source: "Students' Guide; MIT suite, mutant 25",
    edits: change.election('{ restart: grant }', '{ restart: true }'),
  },
  'vote-does-not-restart-the-timer': {
    story: `Granting a vote does not reset the election timer. The voter soon starts an election itself and disrupts the
      candidate that it voted for.`,
    source: "Students' Guide; MIT suite, mutant 26",
    edits: change.election('{ restart: grant }', '{ restart: false }'),
  },
  'older-leader-restarts-the-timer': {
    story: `A heartbeat from an older term resets the election timer. An old leader that can send but not receive
      messages blocks all elections.`,
    source: "Students' Guide",
    edits: change.replication(
      'effects: [send(refusal(s, m, env))] };',
      'effects: [...timersAfter(state, s, { restart: true }, env), send(refusal(s, m, env))] };',
    ),
  },
  'heartbeat-does-not-restart-the-timer': {
    story: `A heartbeat does not reset the election timer. Followers depose a working leader every few hundred
      milliseconds.`,
    source: '§5.2',
    edits: change.replication('{ restart: true }', '{ restart: false }'),
  },
  'heartbeats-are-too-rare': {
    story: `A leader sends a heartbeat every 400 ms, but followers wait only 150 to 300 ms. They depose a working leader
      again and again.`,
    source: '§5.6; DaosRaft#70',
    edits: change.timing('heartbeatIntervalMs = 50;', 'heartbeatIntervalMs = 400;'),
  },
  'first-heartbeat-interval-is-long': {
    story: `A new leader waits up to 200 ms for its second heartbeat, and later ones come in time. A follower with a
      short timeout deposes it.`,
    source: '§5.2',
    edits: change.election(
      '...replicateToAll(leader, env), armHeartbeatTimer()',
      "...replicateToAll(leader, env), { type: 'setTimer', timer: 'heartbeat', ms: 150 + Math.floor(env.random() * 50) }",
    ),
  },
  'one-heartbeat-only': {
    story: `A leader does not restart its heartbeat timer. It is silent after its second heartbeat, and the followers
      depose it.`,
    source: '§5.2',
    edits: change.replication(
      '[...replicateToAll(s, env), armHeartbeatTimer()]',
      'replicateToAll(s, env)',
    ),
  },
  'deposed-leader-goes-on': {
    story: `A deposed leader continues to send heartbeats, with the term that deposed it. Two servers send AppendEntries
      in one term.`,
    source: 'eliben/raft#13',
    breaksSafety: true,
    edits: [
      change.replication(
        "if (s.role !== 'leader') return { state: s, effects: [] };\n  return { state: s, effects: [...replicate",
        'return { state: s, effects: [...replicate',
      ),
      change.term("cancelTimer('heartbeat'), armElectionTimer(env)", 'armElectionTimer(env)'),
    ],
  },
  'deposed-leader-sleeps': {
    story: `A deposed leader does not start its election timer. If no new leader reaches it, it waits forever. If all
      servers wait, the cluster has no leader.`,
    source: '§5.2',
    edits: change.term(
      "return [cancelTimer('heartbeat'), armElectionTimer(env)];",
      "return [cancelTimer('heartbeat')];",
    ),
  },
  'leader-stands-again': {
    story: `A leader keeps its election timer running. It starts an election against itself every few hundred
      milliseconds.`,
    source: '§5.2',
    edits: [
      change.election("state.role !== 'leader' && belongs", 'belongs'),
      change.election("const effects = [cancelTimer('election'), ", 'const effects = ['),
    ],
  },
  'broadcast-stops-early': {
    story: `The loop that sends heartbeats ends at the first follower that is up to date. The followers after it get no
      heartbeat and start elections.`,
    source: 'WRaft#118.8',
    edits: change.replication(
      'return peers(s, env).map((peer) => replicate(s, peer, env));',
      `const all = peers(s, env);
  const idle = all.findIndex((peer) => nextIndexOf(s, peer) > lastIndex(s));
  return all.slice(0, idle === -1 ? all.length : idle + 1).map((peer) => replicate(s, peer, env));`,
    ),
  },
  'answers-every-answer': {
    story: `A leader sends the next heartbeat as soon as a follower responds to one. Heartbeats flood the network.`,
    source: '6.824 TestCount',
    edits: change.replication(
      'if (matchIndex === oldMatch) return { state: s, effects: [] };',
      'if (matchIndex === oldMatch) return { state: s, effects: [replicate(s, m.from, env)] };',
    ),
  },
  'heartbeat-waits-for-the-answer': {
    story: `A leader sends a follower no heartbeat until the follower has responded to the last one. After one lost
      message, the leader never contacts that follower again.`,
    source: '6.824, RPC without timeout',
    edits: [
      change.election('forEach(others, 0),', 'forEach(others, 0), waiting: [],'),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `  const due = peers(s, env).filter((peer) => !s.waiting.includes(peer));
  const beats = due.map((peer) => replicate(s, peer, env));
  return { state: { ...s, waiting: peers(s, env) }, effects: [...beats, armHeartbeatTimer()] };`,
      ),
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `if (counts) {
    const heard = { ...s, waiting: s.waiting.filter((peer) => peer !== m.from) };
    return m.success ? advance(heard, m, env) : goBack(heard, m, env);
  }`,
      ),
    ],
  },
  'relies-on-the-timer-of-its-candidacy': {
    story: `A new leader does not cancel its election timer, and a deposed one starts none. The old timer fires while
      the server leads. If the server is deposed later by a reply, it waits forever.`,
    source: 'a student’s first version of lab 2A',
    edits: [
      change.election("[cancelTimer('election'), ", '['),
      change.term(
        "if (lostLead) return [cancelTimer('heartbeat'), armElectionTimer(env)];",
        "if (lostLead && !rule.restart) return [cancelTimer('heartbeat')];",
      ),
    ],
  },
  'timeout-grows-with-each-lost-election': {
    story: `A candidate waits 10 ms longer after each lost election, without a limit. After a long partition, the
      cluster waits many seconds for its next election.`,
    source: 'the handout of lab 2A',
    edits: [
      change.election(
        'votesGranted: [env.id],',
        "votesGranted: [env.id], lost: state.role === 'candidate' ? state.lost + 1 : 0,",
      ),
      change.election(
        'const effects = [persist(candidate), armElectionTimer(env),',
        'const timer = armElectionTimer(env);\n  const effects = [persist(candidate), { ...timer, ms: timer.ms + 10 * candidate.lost },',
      ),
    ],
  },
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
});
