/** Variants that elect leaders differently: different timers, extra phases, more caution. */
import { change, variantsOf } from '../mutant.ts';
import { replication } from './replication.ts';

const COUNT_BEATS = `  const beats = s.beats + 1;
  if (beats >= 8 && !isQuorum([env.id, ...s.heardFrom], configuration(s, env))) {
    const alone = { ...s, role: 'follower', leaderId: null, beats: 0, heardFrom: [] };
    return { state: alone, effects: [cancelTimer('heartbeat'), armElectionTimer(env)] };
  }
  const leader = beats >= 8 ? { ...s, beats: 0, heardFrom: [] } : { ...s, beats };
  return { state: leader, effects`;

const ASK_FIRST = `export function electionTimeout(state: ServerState, env: Environment): Step {
  const mayStart = state.role !== 'leader' && belongs(state, env);
  if (!mayStart) return { state: withoutLeader(state), effects: [] };
  const asking = { ...state, leaderId: null, preVotes: [env.id] };
  if (hasQuorum(asking.preVotes, state, env)) return startElection(asking, env);
  const requests = peers(asking, env).map((to) => {
    const body = { lastLogIndex: lastIndex(asking), lastLogTerm: lastTerm(asking) };
    return send({ type: 'Custom', name: 'PreVoteRequest', from: env.id, to, term: asking.currentTerm, body });
  });
  return { state: asking, effects: [armElectionTimer(env), ...requests] };
}

export function handleCustom(state: ServerState, m, env: Environment): Step {
  const s = updateTerm(state, m);
  const adopted = [
    ...persistIfChanged(state, s),
    ...timersAfter(state, s, { restart: false }, env),
  ];
  if (m.name === 'PreVoteRequest') {
    const last = { term: m.body.lastLogTerm, index: m.body.lastLogIndex };
    const granted = m.term === s.currentTerm && s.leaderId === null && isUpToDate(last, s);
    const body = { granted };
    const answer = { type: 'Custom', name: 'PreVoteResponse', from: env.id, to: m.from, term: s.currentTerm, body };
    return { state: s, effects: [...adopted, send(answer)] };
  }
  const wanted = s.preVotes.length > 0 && s.leaderId === null && m.term === s.currentTerm;
  if (!wanted || !m.body.granted || s.preVotes.includes(m.from)) {
    return { state: s, effects: adopted };
  }
  const asking = { ...s, preVotes: [...s.preVotes, m.from] };
  const mayStart = hasQuorum(asking.preVotes, asking, env);
  return mayStart ? startElection(asking, env) : { state: asking, effects: [] };
}

function startElection(state: ServerState, env: Environment): Step {`;

/** A server does not respond to a vote request that it denies. */
export const deniesSilently = change.election(
  `      send({
        type: 'RequestVoteResponse',
        from: env.id,
        to: m.from,
        term: next.currentTerm,
        voteGranted: grant,
      }),`,
  `      ...(grant
        ? [
            send({
              type: 'RequestVoteResponse',
              from: env.id,
              to: m.from,
              term: next.currentTerm,
              voteGranted: true,
            }),
          ]
        : []),`,
);

export const elections = variantsOf({
  'wide-timers': {
    story: `Election timeouts are 250 to 1000 ms, and heartbeats come every 100 ms. The handouts allow this, and
      elections take longer.`,
    edits: [
      change.timing('electionTimeoutMinMs = 150;', 'electionTimeoutMinMs = 250;'),
      change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 1_000;'),
      change.timing('heartbeatIntervalMs = 50;', 'heartbeatIntervalMs = 100;'),
    ],
  },
  'busy-timers': {
    story: `Election timeouts are 150 to 250 ms, and heartbeats come every 20 ms. These are the shortest times that the
      handouts allow, and they cost more messages.`,
    edits: [
      change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 250;'),
      change.timing('heartbeatIntervalMs = 50;', 'heartbeatIntervalMs = 20;'),
    ],
  },
  'timers-on-a-grid': {
    story: `There are only eight possible election timeouts, 40 ms apart. Two servers sometimes draw the same one, and
      the next draw separates them.`,
    edits: change.timing(
      'electionTimeoutMinMs + Math.floor(env.random() * spreadMs)',
      'electionTimeoutMinMs + (Math.floor(env.random() * 8) * spreadMs * 2) / 7.5',
    ),
  },
  'timer-drawn-per-election': {
    story: `A server keeps its election timeout in its state and draws a new one only when it starts an election. After
      a split vote, the candidates have new timeouts, as §5.2 requires.`,
    edits: [
      change.timing(
        'export function armElectionTimer(env: Environment): SetTimer {',
        `export function drawTimeout(env: Environment): number {
  return electionTimeoutMinMs + Math.floor(env.random() * 2 * electionTimeoutMinMs);
}

export function armElectionTimer(s: { timeoutMs: number }): SetTimer {
  return setTimer('election', s.timeoutMs);
}

export function unused(env: Environment): SetTimer {`,
      ),
      change.restart('import { armElectionTimer }', 'import { armElectionTimer, drawTimeout }'),
      change.restart('matchIndex: {},', 'matchIndex: {},\n    timeoutMs: drawTimeout(env),'),
      change.restart('armElectionTimer(env)', 'armElectionTimer(state)'),
      change.election(
        'votesGranted: [env.id],',
        'votesGranted: [env.id],\n    timeoutMs: drawTimeout(env),',
      ),
      change.election('armElectionTimer, ', 'armElectionTimer, drawTimeout, '),
      change.election('armElectionTimer(env), ', 'armElectionTimer(candidate), '),
      change.term(
        "[cancelTimer('heartbeat'), armElectionTimer(env)]",
        "[cancelTimer('heartbeat'), armElectionTimer(after)]",
      ),
      change.term('[armElectionTimer(env)]', '[armElectionTimer(after)]'),
    ],
  },
  'late-first-heartbeat': {
    story: `A new leader sends its first heartbeat after one heartbeat interval. All election timeouts are longer than
      that.`,
    edits: change.election(
      '...replicateToAll(leader, env), armHeartbeatTimer()',
      'armHeartbeatTimer()',
    ),
  },
  'heartbeat-timer-runs-out': {
    story: `A deposed leader does not cancel its heartbeat timer. The timer fires once, and the server ignores it.`,
    edits: change.term(
      "[cancelTimer('heartbeat'), armElectionTimer(env)]",
      '[armElectionTimer(env)]',
    ),
  },
  'alone-without-heartbeats': {
    story: `A leader that is alone in its cluster starts no heartbeat timer, because it has nobody to send to. The
      variant is not for lab 2E, where servers can be added.`,
    lacks: 'membership',
    edits: change.election(
      '...replicateToAll(leader, env), armHeartbeatTimer()]',
      '...replicateToAll(leader, env), ...(others.length === 0 ? [] : [armHeartbeatTimer()])]',
    ),
  },
  'silent-refusals': {
    story: `A server does not respond to a request from an older term or to a vote request that it denies. The network
      could have lost these responses as well, and the sender learns the newer term from the next leader.`,
    // A removed server with a newer term starts no election. Once it is added again, only its reply tells the leader.
    lacks: 'membership',
    edits: [
      deniesSilently,
      change.replication('s, effects: [send(refusal(s, m, env))]', 's, effects: []'),
    ],
  },
  stickiness: {
    story: `A server that leads or hears from a leader ignores vote requests (dissertation §4.2.3). A follower does so
      until its election timeout, and a leader learns a newer term from responses.`,
    edits: change.election(
      `m: RequestVoteRequest,
  env: Environment,
): Step {`,
      `m: RequestVoteRequest,
  env: Environment,
): Step {
  if (state.leaderId !== null) return { state, effects: [] };`,
    ),
  },
  'refuses-in-its-own-term': {
    story: `A server that leads or hears from a leader denies its vote without adopting the newer term (dissertation
      §4.2.3). The response has the server’s own term, and the candidate ignores it.`,
    edits: change.election(
      'if (isDisregarded(state, m, env)) return { state, effects: [] };',
      `if (state.leaderId !== null) {
    const { currentTerm: term } = state;
    const no = { type: 'RequestVoteResponse', from: env.id, to: m.from, term, voteGranted: false };
    return { state, effects: [send(no)] };
  }`,
    ),
  },
  'check-quorum': {
    story: `A leader that has not heard from a majority for eight heartbeats becomes a follower in the same term
      (dissertation §6.2). It keeps its vote.`,
    edits: [
      change.restart('matchIndex: {},', 'matchIndex: {},\n    beats: 0,\n    heardFrom: [],'),
      change.election('forEach(others, 0),', 'forEach(others, 0), beats: 0, heardFrom: [],'),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env)',
        `${COUNT_BEATS}: [...replicateToAll(s, env)`,
      ),
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `if (counts) {
    const heardFrom = s.heardFrom.includes(m.from) ? s.heardFrom : [...s.heardFrom, m.from];
    const informed = { ...s, heardFrom };
    return m.success ? advance(informed, m, env) : goBack(informed, m, env);
  }`,
      ),
      change.replication(
        'import { accepted, persist, rejected, send }',
        "import { configuration } from './configuration.ts';\nimport { isQuorum } from './quorum.ts';\nimport { accepted, cancelTimer, persist, rejected, send }",
      ),
      change.replication(
        'import { armHeartbeatTimer }',
        'import { armElectionTimer, armHeartbeatTimer }',
      ),
    ],
  },
  'check-quorum-by-election-timer': {
    story: `A leader keeps its election timer. It steps down if no majority has responded since the last timeout, which
      can be after 150 ms.`,
    edits: [
      change.election('forEach(others, 0),', 'forEach(others, 0), heardFrom: [],'),
      change.election("cancelTimer('election')", 'armElectionTimer(env)'),
      change.election(
        'export function electionTimeout(state: ServerState, env: Environment): Step {',
        `export function electionTimeout(state: ServerState, env: Environment): Step {
  if (state.role === 'leader') {
    const effects = [armElectionTimer(env)];
    if (hasQuorum([env.id, ...state.heardFrom], state, env)) return { state: { ...state, heardFrom: [] }, effects };
    return { state: { ...state, role: 'follower', leaderId: null }, effects: [cancelTimer('heartbeat'), ...effects] };
  }`,
      ),
      change.raft(
        '  changeServers,\n};',
        `  changeServers,
  handleAppendEntriesResponse: (s, m, env) => handleAppendEntriesResponse(hears(s, m), m, env),
  handleInstallSnapshotResponse: (s, m, env) => handleInstallSnapshotResponse(hears(s, m), m, env),
};

function hears(s, m) {
  const isNews = s.role === 'leader' && m.term === s.currentTerm && !s.heardFrom.includes(m.from);
  return isNews ? { ...s, heardFrom: [...s.heardFrom, m.from] } : s;
}`,
      ),
    ],
  },
  'names-nobody': {
    story: `leaderId is always null. It is a hint, and null is always correct. The variant is not for lab 2E, where the
      reference uses leaderId to ignore removed servers.`,
    lacks: 'membership',
    edits: [
      change.election('leaderId: env.id,', 'leaderId: null,'),
      change.replication('s.leaderId === leaderId', 'leaderId !== null'),
      change.replication("role: 'follower', leaderId", "role: 'follower', leaderId: null"),
    ],
  },
  'votes-for-its-leader': {
    story: `A follower records a vote for the leader of a new term, although nobody has asked for it. This is safe, because
      no other server can win that term.`,
    edits: [
      change.replication(
        "role: 'follower', leaderId }",
        "role: 'follower', leaderId, votedFor: s.votedFor ?? leaderId }",
      ),
    ],
  },
  'skips-a-term': {
    story: 'A candidate skips a term. Terms only have to rise.',
    edits: [change.election('state.currentTerm + 1', 'state.currentTerm + 2')],
  },
  'sends-to-itself': {
    story: `A server sends its requests to all servers, including itself. It has voted for itself already, and a leader
      ignores its own heartbeats.`,
    edits: [
      change.election(
        'const requests = peers(candidate, env).map(',
        'const requests = [...peers(candidate, env), env.id].map(',
      ),
      change.replication(
        'return peers(s, env).map((peer) => replicate(s, peer, env));',
        'return [...peers(s, env), env.id].map((peer) => replicate(s, peer, env));',
      ),
    ],
  },
  'votes-in-another-field': {
    story: `A candidate keeps the votes of the other servers in a field of its own. Only its own code reads them.`,
    edits: [
      change.election(
        'const isNew = !s.votesGranted.includes(m.from);',
        'const isNew = !s.voters.includes(m.from);',
      ),
      change.election(
        '{ ...s, votesGranted: [...s.votesGranted, m.from] }',
        '{ ...s, voters: [...s.voters, m.from] }',
      ),
      change.election(
        'hasQuorum(candidate.votesGranted, s, env)',
        'hasQuorum(candidate.voters, s, env)',
      ),
      change.election('votesGranted: [env.id],', 'votesGranted: [env.id], voters: [env.id],'),
      change.restart('matchIndex: {},', 'matchIndex: {},\n    voters: [],'),
    ],
  },
  'starts-after-a-pause': {
    story: `After its election timeout, a follower waits for up to 20 ms more before it starts an election. It uses the
      heartbeat timer for this pause. Granting a vote or receiving a heartbeat cancels the pending election.`,
    edits: [
      change.raft(
        '  restart,\n  electionTimeout,\n  heartbeatTimeout,',
        `  restart,
  electionTimeout(state, env) {
    if (state.role === 'leader') return { state, effects: [] };
    const ms = 1 + Math.floor(env.random() * 20);
    return { state: { ...state, leaderId: null }, effects: [{ type: 'setTimer', timer: 'heartbeat', ms }] };
  },
  heartbeatTimeout(state, env) {
    return state.role === 'leader' ? heartbeatTimeout(state, env) : electionTimeout(state, env);
  },`,
      ),
      change.term('[armElectionTimer(env)]', "[cancelTimer('heartbeat'), armElectionTimer(env)]"),
    ],
  },
  'elections-only': {
    story: `A submission for lab 2A: it has heartbeats, but no entries, no commands, no comparison of logs, and nothing
      on disk.`,
    lacks: 'replication',
    edits: [
      change.replication(
        "  if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
        "  if (env !== null) throw new Error('not written yet');",
      ),
      change.replication('storeEntries(follower, m)', '{ state: follower, effects: [] }'),
      change.replication("s.role === 'leader' && thisTerm", 'false'),
      change.election(
        'const logOk = isUpToDate({ term: m.lastLogTerm, index: m.lastLogIndex }, s);',
        'const logOk = true;',
      ),
      ...replication['never-persists'].edits,
    ],
  },
  'pre-vote': {
    story: `Before a server starts an election, it asks the others whether it could win (dissertation §9.6). This
      changes no term and no vote, so a partitioned server returns with the term that it left with.`,
    edits: [
      change.restart('matchIndex: {},', 'matchIndex: {},\n    preVotes: [],'),
      change.election(
        'export function electionTimeout(state: ServerState, env: Environment): Step {',
        ASK_FIRST,
      ),
      change.election('votesGranted: [env.id],', 'votesGranted: [env.id], preVotes: [],'),
      change.term("null, role: 'follower'", "null, preVotes: [], role: 'follower'"),
      change.raft(
        'electionTimeout,\n  handleRequestVoteRequest,\n  handleRequestVoteResponse,\n} from',
        'electionTimeout,\n  handleCustom,\n  handleRequestVoteRequest,\n  handleRequestVoteResponse,\n} from',
      ),
      change.raft(
        '  restart,\n  electionTimeout,',
        '  restart,\n  handleCustom,\n  electionTimeout,',
      ),
    ],
  },
});
