/** Mutants of lab 2E: servers that join or leave, and their timers. */
import { believesItsMatchIndex, change, importing, mutantsOf } from '../mutant.ts';

const STEPS_DOWN = 'if (!belongs(committed.state, env)) return stepDown(committed); // lab 2E';

export const mutants2EJoining = mutantsOf('2E', {
  'removed-leader-goes-at-once': {
    story: `A leader that removes itself steps down when it appends the change. No other server has the entry, and the
      next leader does not know of the change.`,
    source: 'dissertation §4.2.2',
    breaksSafety: true,
    edits: change.membership(
      "  return append(leader, { kind: 'config', servers }, env);",
      `  const step = append(leader, { kind: 'config', servers }, env);
  if (servers.includes(env.id)) return step;
  const follower = { ...step.state, role: 'follower', leaderId: null };
  const effects = step.effects.filter(({ type }) => type !== 'send');
  return { state: follower, effects: [...effects, { type: 'cancelTimer', timer: 'heartbeat' }] };`,
    ),
  },
  'removed-leader-leads-on': {
    story: `A leader that has removed itself continues to lead after the change is committed. When it is shut down, the
      cluster has no leader.`,
    source: '§6, dissertation §4.2.2',
    edits: change.replication(STEPS_DOWN, ''),
  },
  'leaves-at-a-replaced-removal': {
    story: `A leader keeps the index of its own removal after that entry is replaced. When it leads again and commits that
      index, it steps down, and the cluster needs another election.`,
    source: 'dissertation §4.1, §4.2.2',
    edits: [
      importing('replication', 'armElectionTimer', 'timing'),
      change.replication(
        '[entry]) };',
        '[entry]), leavesAt: payload.servers?.includes(env.id) === false ? index : s.leavesAt ?? 0 };',
      ),
      change.replication(
        'const leftBehind =',
        `if (s.commitIndex < s.leavesAt && s.leavesAt <= committed.state.commitIndex)
          return stepDown({ ...committed, effects: [...committed.effects, armElectionTimer(env)] });
        const leftBehind =`,
      ),
    ],
  },
  'removed-server-never-stands': {
    story: `A server that is not in its newest configuration never starts an election, even if that configuration is
      uncommitted. In Figure 4.6 of the dissertation, no other server can win.`,
    source: 'dissertation §4.2.2, Figure 4.6',
    edits: change.configuration('return isMember || wasMember(s, env);', 'return isMember;'),
  },
  'everybody-stands': {
    story: `A server starts elections even if it does not belong to the cluster. A server that is waiting to be added
      raises its term again and again, and then deposes the leader with that term.`,
    source: 'hashicorp/raft 1979b11',
    edits: change.election(
      "const mayStart = state.role !== 'leader' && belongs(state, env);",
      "const mayStart = state.role !== 'leader';",
    ),
  },
  'new-server-elects-itself': {
    story: `A server without a configuration assumes a cluster of one. It becomes leader and commits entries of its own
      before the leader of the cluster reaches it.`,
    source: 'hashicorp/raft 1979b11',
    losesData: true,
    edits: change.configuration(
      'return s.snapshot?.servers ?? env.servers;',
      'return s.snapshot?.servers ?? (env.servers.length > 0 ? env.servers : [env.id]);',
    ),
  },
  'talks-to-the-first-servers': {
    story: `A server sends entries and vote requests only to the servers of the first configuration. An added server
      counts in majorities but gets no messages.`,
    source: 'common mistake',
    edits: change.configuration(
      'return configuration(s, env).filter((server) => server !== env.id);',
      'return env.servers.filter((server) => server !== env.id);',
    ),
  },
  'new-server-counts-as-caught-up': {
    story: `A leader assumes that an added server has its whole log. It commits the change with too few copies and never
      sends the earlier entries to the new server.`,
    source: 'dissertation §4.2.1',
    breaksSafety: true,
    edits: change.membership(
      'matchIndex: { ...s.matchIndex, [server]: 0 },',
      'matchIndex: { ...s.matchIndex, [server]: lastIndex(s) + 1 },',
    ),
  },
  'never-goes-back-behind-a-match': {
    story: `A leader ignores rejections of entries that a follower has acknowledged. If the follower was removed, lost
      its log and was added again, one late acknowledgement keeps it from ever getting the first entries.`,
    source: 'the reference of this kit, until a reviewer played it',
    edits: believesItsMatchIndex,
  },
  'remembers-whom-it-removed': {
    story: `A leader keeps the matchIndex of a removed server and uses it when the server is added again. The server
      returns without its log and never gets the first entries.`,
    source: 'etcd#21178',
    edits: [
      change.membership(
        'const leader = added === undefined ? s : meet(s, added);',
        'const leader = added === undefined || s.matchIndex[added] !== undefined ? s : meet(s, added);',
      ),
      believesItsMatchIndex,
    ],
  },
  'removed-for-ever': {
    story: `A leader sends no more messages to a server that it has removed, even if the server is added again.`,
    source: 'common mistake; tombstones',
    edits: [
      change.replication(
        'return peers(s, env).map((peer) => replicate(s, peer, env));',
        'const gone = s.gone ?? [];\n  return peers(s, env).filter((peer) => !gone.includes(peer)).map((peer) => replicate(s, peer, env));',
      ),
      change.membership(
        "  return append(leader, { kind: 'config', servers }, env);",
        "  const left = current.filter((server) => !servers.includes(server));\n  const gone = [...(leader.gone ?? []), ...left];\n  return append({ ...leader, gone }, { kind: 'config', servers }, env);",
      ),
    ],
  },
  'removed-leader-retires': {
    story: `A leader that has removed itself ignores every later AppendEntries, even after it is added again.`,
    source: 'dissertation §4.2.2',
    edits: [
      change.commit('leaderId: null', 'leaderId: null, retired: true'),
      change.replication(
        "  const s = updateTerm(state, m);\n  assert(m.term <= s.currentTerm, 'updateTerm runs first');\n\n  const fromOldLeader",
        '  if (state.retired === true) return { state, effects: [] };\n  const s = updateTerm(state, m);\n\n  const fromOldLeader',
      ),
    ],
  },
  'removed-leader-waits-for-all-commands': {
    story: `A removed leader steps down only when its whole log is committed. While clients send commands, it never
      does.`,
    source: 'dissertation §4.2.2',
    edits: change.replication(
      'if (!belongs(committed.state, env))',
      'if (!belongs(committed.state, env) && committed.state.commitIndex === lastIndex(s))',
    ),
  },
  'only-first-servers-complete-their-removal': {
    story: `A server whose removal is uncommitted starts elections only if env.servers names it. A server that was
      added later starts none, even if only it can win.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(
      '|| wasMember(s, env)',
      '|| (configurationIndex(s, lastIndex(s)) > s.commitIndex && env.servers.includes(env.id))',
    ),
  },
  'restarted-newcomer-forgets-that-it-was-added': {
    story: `A server starts elections only if it is in its newest or its last committed configuration. A server that was
      added, removed itself and restarted is in neither, but only it can win.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(
      "payload.kind === 'config' && payload.servers.includes(env.id)",
      'false',
    ),
  },
  'removed-server-denies-votes': {
    story: `A server denies all votes once its removal is committed. If it is added again and the leader crashes, the
      others may never get a majority.`,
    source: 'dissertation §4.1',
    edits: [
      change.election(
        'thisTerm && voteFree && logOk',
        'thisTerm && voteFree && logOk && (configuration(s, env).length === 0 || belongs(s, env))',
      ),
      importing('election', 'configuration', 'configuration'),
    ],
  },
  'returned-server-keeps-its-match-index': {
    story: `A leader lowers nextIndex for a server that has lost its log, but not matchIndex. It ignores the
      acknowledgement of the first batch as old, and sends that batch forever.`,
    source: 'the handout of lab 2E',
    edits: change.replication(
      'Math.min(matchIndexOf(s, m.from), nextIndex - 1)',
      'matchIndexOf(s, m.from)',
    ),
  },
  'waiting-server-hears-its-leader-for-ever': {
    story: `A server that is waiting to be added never forgets the last leader that it heard from, so it ignores all
      candidates. It already counts in majorities, and the other servers need its vote when the leader fails.`,
    source: 'dissertation §4.2.3',
    edits: change.election('state: withoutLeader(state), effects: []', 'state, effects: []'),
  },
  'waiting-server-votes-for-nobody': {
    story: `A server without a configuration ignores vote requests. It already counts in majorities, and the other
      servers may need its vote.`,
    source: 'the handout of lab 2E',
    edits: [
      change.election(
        'if (isDisregarded(state, m, env)) return { state, effects: [] }; // lab 2E',
        'if (isDisregarded(state, m, env) || configuration(state, env).length === 0) return { state, effects: [] };',
      ),
      importing('election', 'configuration', 'configuration'),
    ],
  },
  'waiting-server-crashes-when-asked': {
    story: `A server that knows no configuration crashes when an administrator asks it for a change.`,
    source: 'openraft#1242, openraft#1244',
    crashes: true,
    edits: change.membership(
      '  const current = configuration(s, env);\n',
      "  const current = configuration(s, env);\n  if (current.length === 0) throw new Error('called unwrap on a None value');\n",
    ),
  },
  'waiting-server-crashes-at-a-command': {
    story: 'A server that knows no configuration crashes when a client sends it a command.',
    source: 'openraft#1242',
    crashes: true,
    edits: change.replication(
      "  if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
      "  if (env.servers.length === 0 && s.log.length === 0 && s.snapshot === null) throw new Error('no members');\n  if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
    ),
  },
  'leaves-only-once': {
    story: `A leader that has removed itself notes that it has stepped down. It is added again and leads again, but does
      not step down after its second removal.`,
    source: 'dissertation §4.2.2',
    edits: [
      change.commit('leaderId: null', 'leaderId: null, hasLeft: true'),
      change.replication('if (!belongs(committed', 'if (s.hasLeft !== true && !belongs(committed'),
    ],
  },
  'second-removal-is-final': {
    story: `A leader lists the servers that it has removed, and forgives each of them once. It sends nothing to a server
      that is added after its second removal.`,
    source: 'tombstones',
    edits: [
      change.replication(
        'return peers(s, env).map(',
        'return peers(s, env).filter((peer) => (s.gone ?? []).filter((one) => one === peer).length < 2).map(',
      ),
      change.membership(
        "return append(leader, { kind: 'config'",
        "const gone = [...(s.gone ?? []), ...current.filter((server) => !servers.includes(server))];\n  return append({ ...leader, gone }, { kind: 'config'",
      ),
    ],
  },
  'applied-removal-ends-all-elections': {
    story: `A follower that applies its own removal starts no more elections, even after it is added again. If it is then
      the only server that can win, the cluster has no leader.`,
    source: 'dissertation §4.2.2',
    edits: [
      importing('replication', 'configurationAt', 'configuration'),
      change.replication(
        'const response = logOk ?',
        `const isIn = ({ commitIndex }) => configurationAt(stored.state, commitIndex, env).includes(env.id);
  const applied = stored.effects.map(({ index }) => isIn({ commitIndex: index }));
  if (applied.includes(true) && !isIn(stored.state)) stored.state = { ...stored.state, hasLeft: true };
  const response = logOk ?`,
      ),
      change.election(
        '&& belongs(state, env);',
        '&& state.hasLeft !== true && belongs(state, env);',
      ),
    ],
  },
});

export const mutants2ETimers = mutantsOf('2E', {
  'joined-server-restarts-without-timer': {
    story: `A restarted server starts its election timer only if env.servers or its log has a configuration. An added
      server whose configuration is in its snapshot starts no election.`,
    source: 'dissertation §4.1',
    edits: change.restart(
      'effects: [...restored, armElectionTimer(env)]',
      "effects: env.servers.length > 0 || saved.log.some((e) => e.payload.kind === 'config') ? [...restored, armElectionTimer(env)] : restored",
    ),
  },
  'added-by-a-snapshot-without-timer': {
    story: `A snapshot restarts the election timer only if the server was a member before. If the leader fails after
      the snapshot that adds the server, the server starts no election.`,
    source: 'dissertation §4.1',
    edits: [
      change.snapshot(
        'import type {',
        "import { belongs } from './configuration.ts';\nimport type {",
      ),
      change.snapshot(
        '...timersAfter(state, next, { restart: true }, env),',
        '...timersAfter(state, next, { restart: belongs(state, env) }, env),',
      ),
    ],
  },
  'added-by-entries-without-timer': {
    story: `AppendEntries restarts the election timer only if the server was a member before. If the leader fails
      after the request that adds the server, the server starts no election.`,
    source: 'dissertation §4.1',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      '...timersAfter(state, stored.state, { restart: belongs(state, env) }, env),',
    ),
  },
  'leaving-leader-is-deposed-without-timer': {
    story: `A deposed leader starts no election timer if its log has its own removal. The removal may be uncommitted,
      and this server may be the only one that can win.`,
    source: 'dissertation §4.2.2',
    edits: [
      change.term(
        'import type {',
        "import { configuration } from './configuration.ts';\nimport type {",
      ),
      change.term(
        'if (lostLead) return',
        "if (lostLead && !configuration(after, env).includes(env.id)) return [cancelTimer('heartbeat')];\n if (lostLead) return",
      ),
    ],
  },
  'unknown-leader-restarts-no-timer': {
    story: `A member restarts its election timer only for a leader in its configuration. It deposes a leader that joined
      recently and is still repairing the member’s log.`,
    source: 'dissertation §4.1',
    edits: change.replication(
      '{ restart: true }',
      '{ restart: peers(stored.state, env).includes(m.from) || !belongs(stored.state, env) }',
    ),
  },
  'asked-for-a-change-restarts-its-timer': {
    story: `A server that rejects a configuration change restarts its election timer. While an administrator asks every
      server, no server starts an election.`,
    source: 'Figure 2, Followers',
    edits: change.membership(
      'if (!mayChange) return { state: s, effects: [rejected(s.leaderId)] };',
      "if (!mayChange) return { state: s, effects: [rejected(s.leaderId), ...(s.role === 'leader' ? [] : [{ type: 'setTimer', timer: 'election', ms: 150 + Math.floor(env.random() * 150) }])] };",
    ),
  },
  'heartbeats-end-with-the-last-follower': {
    story: `A leader stops its heartbeat timer when the cluster has shrunk to one server. A server that is added later
      gets no heartbeats.`,
    source: '§5.2',
    edits: change.replication(
      "if (s.role !== 'leader') return { state: s, effects: [] };",
      "if (s.role !== 'leader' || (peers(s, env).length === 0 && env.servers.length !== 1)) return { state: s, effects: [] };",
    ),
  },
  'removed-leader-keeps-leader-id': {
    story: `A leader that has removed itself steps down, but keeps its own id in leaderId, and no timer clears it. It
      ignores every candidate that it does not know. If it is added again and its vote is needed, nobody ever leads.`,
    source: 'dissertation §4.2.2, §4.2.3',
    edits: change.commit("role: 'follower', leaderId: null", "role: 'follower'"),
  },
});
