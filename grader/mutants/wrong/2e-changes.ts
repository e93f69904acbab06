/** Mutants of lab 2E: which configuration changes a leader accepts, and what happens to removed and added servers. */

import { combined } from '../correct/combined.ts';
import { membership } from '../correct/membership.ts';
import { believesItsMatchIndex, change, importing, mutantsOf } from '../mutant.ts';

const MAY_CHANGE = "s.role === 'leader' && isOneStep(current, servers) && !isUnderWay(s)";
const ONE_STEP = 'eachOnce && next.length > 0 && added.length + removed.length === 1';
const STEPS_DOWN = 'if (!belongs(committed.state, env)) return stepDown(committed); // lab 2E';

export const mutants2EChanges = mutantsOf('2E', {
  // Which changes a leader accepts.
  'changes-before-its-own-entry': {
    story: `A new leader accepts a configuration change before it has committed an entry of its term. An uncommitted
      change from the previous leader can still take effect, and the two majorities need not overlap.`,
    source: 'Ongaro, raft-dev 2015; copycat#23; braft#182; openraft#2051',
    breaksSafety: true,
    edits: change.membership(
      'return termAt(s, s.commitIndex) === s.currentTerm;',
      'return termAt(s, s.commitIndex) !== null;',
    ),
  },
  'own-entry-need-not-be-committed': {
    story: `A new leader appends an entry of its term and accepts a configuration change without waiting for the commit.
      No other server has the entry, so it protects against nothing.`,
    source: 'Ongaro, raft-dev 2015',
    breaksSafety: true,
    edits: change.membership('return termAt(s, s.commitIndex) ===', 'return lastTerm(s) ==='),
  },
  'second-change-under-way': {
    story: `A leader accepts a configuration change while the last change is uncommitted. Two concurrent single-server
      changes amount to a two-server change, and majorities need not overlap.`,
    source: 'dissertation §4.1; etcd-raft 7975987',
    losesData: true,
    edits: change.membership(MAY_CHANGE, MAY_CHANGE.replace(' && !isUnderWay(s)', '')),
  },
  'several-servers-at-once': {
    story: `A leader accepts any configuration. When three servers become five, two of the old three and the other three
      servers are both majorities.`,
    source: 'dissertation §4.1, Figure 4.2',
    losesData: true,
    edits: change.membership(ONE_STEP, ONE_STEP.replace('=== 1', '>= 1')),
  },
  'one-in-and-one-out': {
    story: `A leader accepts a configuration of the same size in which one server replaces another. These are two
      changes at once, and majorities need not overlap.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: change.membership(
      ONE_STEP,
      'eachOnce && next.length > 0 && Math.max(added.length, removed.length) === 1',
    ),
  },
  'counts-a-name-twice': {
    story: `A configuration can name a server twice, and the server counts twice. Two servers can be a majority of four
      names.`,
    source: 'willemt/raft; directed schedule E_dupMember',
    breaksSafety: true,
    edits: change.membership(ONE_STEP, ONE_STEP.replace('eachOnce && ', '')),
  },
  'compares-only-neighbours': {
    story: `A leader finds a server that is named twice only if the two names are next to each other. Otherwise the
      server counts twice.`,
    source: 'slices.Compact in Go, on a list that is not sorted',
    breaksSafety: true,
    edits: change.membership(
      'new Set(next).size === next.length',
      'next.every((server, at) => server !== next[at - 1])',
    ),
  },
  'members-as-text': {
    story: `A leader joins the names in the new configuration into one string and searches it for substrings. It finds 0
      in 10 and rejects the removal of server 0.`,
    source: 'JavaScript',
    breaksSafety: true,
    edits: change.membership('!next.includes(server)', "!next.join(',').includes(server)"),
  },
  'removes-the-last-server': {
    story: `A cluster of one accepts a configuration without servers. After that, nothing can be committed.`,
    source: 'dissertation §4.1',
    edits: change.membership(ONE_STEP, ONE_STEP.replace('next.length > 0 && ', '')),
  },
  'follower-takes-changes': {
    story: `Every server appends a configuration change, even if it does not lead. Two logs have different entries of
      the same term at the same index.`,
    source: 'dissertation §4.1',
    losesData: true,
    edits: change.membership(MAY_CHANGE, MAY_CHANGE.replace("s.role === 'leader' && ", '')),
  },
  'no-entry-of-its-own': {
    story: `A leader that may not change the configuration yet rejects the change, but appends no entry of its term.
      Without a client, it rejects every change forever.`,
    source: 'Ongaro, raft-dev 2015; the handout of lab 2E',
    edits: change.membership('appendNoop(s, env)', '{ state: s, effects: [] }'),
  },
  'leaves-a-change-open': {
    story: `A new leader that finds an uncommitted configuration change in its log does nothing to commit it. Without a
      client, the change is never committed, and the leader accepts no other.`,
    source: 'dissertation §4.1; etcd#12136',
    edits: change.membership('appendNoop(leader, env)', '{ state: leader, effects: [] }'),
  },
  'change-under-way-is-a-flag': {
    story: `A server sets a flag for a configuration change in progress and clears it when it commits the change as
      leader. If another leader replaces the entry, the flag stays set, and the server accepts no more changes.`,
    source: 'etcd-raft e51bb3c; hashicorp/raft#696',
    edits: [
      change.membership(MAY_CHANGE, MAY_CHANGE.replace('isUnderWay(s)', '(s.changing === true)')),
      change.replication(
        'log: replaceFrom(s, index, [entry]) };',
        "log: replaceFrom(s, index, [entry]), changing: payload.kind === 'config' || s.changing === true };",
      ),
      change.replication(
        'const committed = commitTo(informed, commitIndexOfLeader(informed, env));',
        `const moved = commitTo(informed, commitIndexOfLeader(informed, env));
  const done = moved.effects.some(({ type, entry }) => type === 'apply' && entry.payload.kind === 'config');
  const open = moved.state.changing === true && !done;
  const committed = { ...moved, state: { ...moved.state, changing: open } };`,
      ),
    ],
  },
  'pending-index-outlives-its-entry': {
    story: `A leader notes the index of its change, and accepts no other until that index is committed. Another leader
      makes the log shorter. When the first one leads again, it rejects all changes while no client writes.`,
    source: 'dissertation §4.1',
    edits: [
      change.membership(
        "append(leader, { kind: 'config'",
        "append({ ...leader, pending: lastIndex(s) + 1 }, { kind: 'config'",
      ),
      change.membership(
        '&& !isUnderWay(s);',
        '&& !isUnderWay(s) && !(s.pending > s.commitIndex && hasCommitted(s));',
      ),
    ],
  },
  'changes-in-a-quiet-moment': {
    story: `A leader accepts a configuration change only when its whole log is committed. While clients send commands,
      it accepts none.`,
    source: 'dissertation §4.1',
    edits: change.membership('return configurationIndex(s, lastIndex(s))', 'return lastIndex(s)'),
  },
  'newcomer-must-have-everything': {
    story: `A leader adds a server only when that server has the whole log. While clients send commands, this never
      happens.`,
    source: 'dissertation §4.2.1',
    edits: [
      ...membership['catches-up-first'].edits,
      change.membership(
        '(s.matchIndex[added] ?? 0) < s.commitIndex;',
        '(s.matchIndex[added] ?? 0) < lastIndex(s);',
      ),
    ],
  },
  'silent-learner-is-never-retried': {
    story: `A leader lets a new server catch up before it adds it, but sends it heartbeats only after its first reply. If
      the first request is lost, this leader never adds the server.`,
    source: '§5.5, dissertation §4.2.1',
    edits: [
      ...membership['catches-up-first'].edits,
      change.membership('state: teacher,', 'state: { ...teacher, silent: added },'),
      change.replication('const learns = ', 'const learns = s.silent !== s.learner && '),
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `const met = m.from === s.silent ? { ...s, silent: null } : s;
  if (counts) return m.success ? advance(met, m, env) : goBack(met, m, env);`,
      ),
    ],
  },
  'leaving-leader-hears-itself': {
    story: `A leader steps down if it hears from no majority, but counts itself even while it removes itself. It can commit
      nothing, and its heartbeats make its followers deny every pre-vote.`,
    source: 'dissertation §4.2.2 and §6.2',
    edits: [
      ...combined['pre-vote-check-quorum-catch-up'].edits,
      change.replication(
        'heardFrom], configuration(s, env))',
        'heardFrom], [env.id, ...peers(s, env)])',
      ),
    ],
  },
  'takes-the-same-servers-again': {
    story: 'A leader accepts and appends a configuration that changes nothing.',
    source: 'the handout of lab 2E',
    edits: change.membership(
      'added.length + removed.length === 1;',
      'added.length + removed.length <= 1;',
    ),
  },
  'proves-itself-once': {
    story: `A leader checks only before its first change that it has committed an entry of its term. When it leads again
      in a later term, an uncommitted change from another leader can still take effect.`,
    source: 'Ongaro, "bug in single-server membership changes", raft-dev 2015',
    breaksSafety: true,
    edits: [
      change.membership('if (!hasCommitted(s))', 'if (s.isProven !== true && !hasCommitted(s))'),
      change.membership(
        'const leader = added === undefined ? s : meet(s, added);',
        'const leader = { ...(added === undefined ? s : meet(s, added)), isProven: true };',
      ),
    ],
  },

  // Removed leaders and added servers.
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
  'six-servers-at-most': {
    story:
      'A leader rejects every configuration of seven servers, so the cluster cannot grow beyond six.',
    source: 'the handout of lab 2E',
    edits: change.membership('next.length > 0 &&', 'next.length > 0 && next.length < 7 &&'),
  },
});
