/** Mutants of lab 2A: election timers and heartbeats. */
import { change, mutantsOf } from '../mutant.ts';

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
});
