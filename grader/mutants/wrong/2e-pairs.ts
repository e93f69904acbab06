/** Mutants of lab 2E: configuration changes together with timers, snapshots and load. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2EPairs = mutantsOf('2E', {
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
  'returned-server-keeps-its-match-index': {
    story: `A leader lowers nextIndex for a server that has lost its log, but not matchIndex. It ignores the
      acknowledgement of the first batch as old, and sends that batch forever.`,
    source: 'the handout of lab 2E',
    edits: change.replication(
      'Math.min(matchIndexOf(s, m.from), nextIndex - 1)',
      'matchIndexOf(s, m.from)',
    ),
  },
  'snapshot-counts-as-own-commit': {
    story: `A new leader accepts a change immediately if its last committed entry is in its snapshot. It has not
      committed an entry of its own term.`,
    source: 'Ongaro, raft-dev 2015',
    edits: change.membership(
      'return termAt(s, s.commitIndex) === s.currentTerm;',
      'return s.commitIndex === s.snapshot?.lastIncludedIndex || termAt(s, s.commitIndex) === s.currentTerm;',
    ),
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
  'snapshot-sets-no-leader': {
    story: `A snapshot does not set leaderId. A follower that gets only snapshots adopts the term of a removed server,
      and its next reply deposes the leader.`,
    source: 'dissertation §4.2.3',
    edits: change.snapshot('followLeader(s, m.from);', "{ ...s, role: 'follower' };"),
  },
  'matching-snapshot-keeps-old-servers': {
    story: `A follower whose log matches a snapshot keeps the servers of its previous snapshot. It forgets the changes
      in between, and counts majorities among the wrong servers.`,
    source: 'Figure 13, receiver 8',
    edits: change.snapshot(
      'return { ...s, snapshot, log, commitIndex',
      'return { ...s, snapshot: retains && s.snapshot ? { ...snapshot, servers: s.snapshot.servers } : snapshot, log, commitIndex',
    ),
  },
  'only-first-servers-complete-their-removal': {
    story: `A server whose removal is uncommitted starts elections only if env.servers names it. A server that was
      added later starts none, even if only it can win.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(
      'configurationAt(s, s.commitIndex, env).includes(env.id)',
      '(configurationIndex(s, lastIndex(s)) > s.commitIndex && env.servers.includes(env.id))',
    ),
  },
  'listens-to-servers-of-its-snapshot': {
    story: `A server handles the vote requests of all servers in its snapshot. A server that was removed since then
      deposes the leader.`,
    source: 'dissertation §4.2.3',
    edits: change.configuration(
      '!configuration(s, env).includes(m.from)',
      '!configuration(s, env).includes(m.from) && !s.snapshot?.servers.includes(m.from)',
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
  'alone-in-its-snapshot': {
    story: `A candidate wins at once if it is the only server in its snapshot. If the cluster has grown since, it
      leads without a majority.`,
    source: 'dissertation §4.1',
    edits: change.election(
      'isQuorum(candidate.votesGranted, servers);',
      'isQuorum(candidate.votesGranted, servers) || isQuorum(candidate.votesGranted, state.snapshot?.servers ?? []);',
    ),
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
  'ignores-snapshot-of-unknown-leader': {
    story: `A server ignores the snapshot of a leader that is not in its configuration. It never catches up if that
      snapshot covers the entry that added the leader.`,
    source: 'dissertation §4.1',
    edits: change.snapshot(
      'const follower = followLeader',
      'const known = configurationAt(s, Infinity, env);\n  if (known.length > 0 && !known.includes(m.from)) return { state, effects: [] };\n  const follower = followLeader',
    ),
  },
  'sends-snapshot-with-latest-servers': {
    story: `A leader sends its snapshot with its latest configuration. The follower uses this configuration, even if a
      later leader replaces it.`,
    source: '§7',
    edits: [
      change.replication('import { belongs, ', 'import { belongs, configuration, '),
      change.replication(
        'to, term, snapshot });',
        'to, term, snapshot: { ...snapshot, servers: configuration(s, env) } });',
      ),
    ],
  },
  'no-snapshot-without-itself': {
    story: `A server takes a snapshot only if it is in the configuration at that index. A new server keeps all entries
      while it catches up.`,
    source: 'the handout of lab 2D',
    edits: change.snapshot('servers.length > 0', 'servers.includes(env.id)'),
  },
  'snapshot-before-any-configuration': {
    story: `A new server takes a snapshot at an index for which it knows no configuration. The snapshot has no servers,
      and a member that installs it starts no election.`,
    source: 'the handout of lab 2E',
    edits: change.snapshot(' && servers.length > 0', ''),
  },
  'commit-stops-at-a-configuration': {
    story: `A leader commits only up to a new configuration, and the rest with the next acknowledgement. A command that
      was acknowledged together with the change waits until another command comes.`,
    source: 'Figure 2, Leaders',
    edits: [
      change.commit('import { configuration }', 'import { configuration, configurationIndex }'),
      change.commit(
        'const N = indexOfMajority(reached);',
        'const at = configurationIndex(s, lastIndex(s));\n  const stops = at > s.commitIndex && termAt(s, at) === s.currentTerm;\n  const N = Math.min(indexOfMajority(reached), stops ? at : Infinity);',
      ),
    ],
  },
  'removed-server-denies-votes': {
    story: `A server denies all votes once its removal is committed. If it is added again and the leader crashes, the
      others may never get a majority.`,
    source: 'dissertation §4.1',
    edits: change.election(
      'thisTerm && voteFree && logOk',
      'thisTerm && voteFree && logOk && (configuration(s, env).length === 0 || belongs(s, env))',
    ),
  },
});
