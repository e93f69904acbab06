/** Mutants of lab 2E: snapshots in a cluster whose configuration changes. */
import { change, importing, mutantsOf } from '../mutant.ts';

export const mutants2ESnapshots = mutantsOf('2E', {
  'snapshot-of-itself-only': {
    story: `A leader that started as a one-server cluster lists only itself in its snapshots. A new server that installs
      one believes that the cluster has a single member, and so does the leader after a restart.`,
    source: 'caches; dissertation §4.1',
    losesData: true,
    edits: change.snapshot(
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };',
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers: env.servers.length === 1 ? env.servers : servers, data };',
    ),
  },
  'sends-snapshot-with-latest-servers': {
    story: `A leader sends its snapshot with its latest configuration. The follower uses this configuration, even if a
      later leader replaces it.`,
    source: '§7',
    breaksSafety: true,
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
    breaksSafety: true,
    edits: change.snapshot(' && servers.length > 0', ''),
  },
  'snapshot-hides-the-committed-configuration': {
    story: `A leader that removes itself looks for the last committed configuration only in its log. If that is in the
      snapshot, the leader starts no election after a crash. Nobody else can win one, because that server has the
      longest log.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(
      'if (configurationAt(s, s.commitIndex, env).includes(env.id))',
      'if ((s.snapshot === null || configurationIndex(s, s.commitIndex) > baseIndex(s)) && configurationAt(s, s.commitIndex, env).includes(env.id))',
    ),
  },
  'snapshot-hides-the-later-configuration': {
    story: `A server that replaces the start of its log with a snapshot forgets that the remaining entries include a
      configuration. It uses the older configuration in the snapshot.`,
    source: 'caches; dissertation §4.1',
    losesData: true,
    edits: [
      change.snapshot(
        'log: entriesAfter(s, index) }',
        'log: entriesAfter(s, index), hiddenUpTo: baseIndex(s) + s.log.length }',
      ),
      change.configuration(
        'lastConfiguration(s.log);',
        'lastConfiguration(s.log);\n  if (newest <= s.hiddenUpTo) return baseIndex(s);',
      ),
    ],
  },
  'matching-snapshot-keeps-old-servers': {
    story: `A follower whose log matches a snapshot keeps the servers of its previous snapshot. It forgets the changes
      in between, and counts majorities among the wrong servers.`,
    source: 'Figure 13, receiver 8',
    breaksSafety: true,
    edits: change.snapshot(
      'return { ...s, snapshot, log, commitIndex',
      'return { ...s, snapshot: retains && s.snapshot ? { ...snapshot, servers: s.snapshot.servers } : snapshot, log, commitIndex',
    ),
  },
  'snapshot-counts-as-own-commit': {
    story: `A new leader accepts a change immediately if its last committed entry is in its snapshot. It has not
      committed an entry of its own term.`,
    source: 'Ongaro, raft-dev 2015',
    breaksSafety: true,
    edits: change.membership(
      'return termAt(s, s.commitIndex) === s.currentTerm;',
      'return s.commitIndex === s.snapshot?.lastIncludedIndex || termAt(s, s.commitIndex) === s.currentTerm;',
    ),
  },
  'alone-in-its-snapshot': {
    story: `A candidate wins at once if it is the only server in its snapshot. If the cluster has grown since, it
      leads without a majority.`,
    source: 'dissertation §4.1',
    losesData: true,
    edits: change.election(
      'hasQuorum(candidate.votesGranted, state, env);',
      'hasQuorum(candidate.votesGranted, state, env) || (state.snapshot !== null && hasQuorum(candidate.votesGranted, { ...state, log: [] }, env));',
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
  'snapshot-sets-no-leader': {
    story: `A snapshot does not set leaderId. A follower that gets only snapshots adopts the term of a removed server,
      and its next reply deposes the leader.`,
    source: 'dissertation §4.2.3',
    edits: change.snapshot('followLeader(s, m.from);', "{ ...s, role: 'follower' };"),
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
  'snapshot-overrides-a-later-change': {
    story: `A follower installs a snapshot and keeps the entries after it, but ignores a configuration among them. It
      counts by the servers of the snapshot, and becomes leader with two of four votes.`,
    source: 'NuRaft#566',
    breaksSafety: true,
    edits: [
      change.snapshot(
        'commitIndex, lastApplied: commitIndex };',
        'commitIndex, lastApplied: commitIndex, hidden: lastIncludedIndex + log.length };',
      ),
      change.configuration(
        "if (payload?.kind === 'config') return",
        "if (payload?.kind === 'config' && configurationIndex(s, index) > (s.hidden ?? 0)) return",
      ),
      change.replication(
        '{ ...s, log }, commitIndex);',
        '{ ...s, log, hidden: Math.min(s.hidden ?? 0, firstMissing - 1) }, commitIndex);',
      ),
    ],
  },
  'installed-snapshot-takes-a-later-change': {
    story: `A follower that installs a snapshot stores the latest configuration of its remaining entries in it. If a
      leader replaces that entry, the follower still counts by this configuration.`,
    source: 'Figure 13, receiver 8',
    breaksSafety: true,
    edits: change.snapshot(
      'return { ...s, snapshot, log, commitIndex',
      `const servers = log.findLast(({ payload }) => payload.kind === 'config')?.payload.servers ?? snapshot.servers;
  return { ...s, snapshot: { ...snapshot, servers }, log, commitIndex`,
    ),
  },
  'discarded-change-outlives-a-snapshot': {
    story: `A follower discards a log that conflicts with a snapshot, but keeps a configuration from the part after the
      snapshot. It counts by servers that no leader has committed.`,
    source: 'Figure 13, receiver 7',
    breaksSafety: true,
    edits: change.snapshot(
      'return { ...s, snapshot, log, commitIndex',
      `const discarded = retains ? [] : entriesAfter(s, lastIncludedIndex);
  const servers = discarded.findLast(({ payload }) => payload.kind === 'config')?.payload.servers ?? snapshot.servers;
  return { ...s, snapshot: { ...snapshot, servers }, log, commitIndex`,
    ),
  },
  'acknowledged-snapshot-is-never-repeated': {
    story: `A leader remembers that a server has acknowledged its snapshot, and sends it only later entries. If that server
      is removed, loses its log and is added again, it rejects them until the leader takes the next snapshot.`,
    source: 'atomix/atomix#1069',
    edits: [
      change.snapshot(
        'return advance(s, m, env);',
        'return advance({ ...s, installed: { ...s.installed, [m.from]: m.matchIndex } }, m, env);',
      ),
      change.replication(
        'const isGone =',
        `const hasIt = nextIndexOf(s, to) <= baseIndex(s) && s.installed?.[to] >= baseIndex(s);
  if (hasIt) s = { ...s, nextIndex: { [to]: baseIndex(s) + 1 } };
  const isGone =`,
      ),
    ],
  },
  'refuses-a-snapshot-without-itself': {
    story: `A server ignores a snapshot whose configuration does not include it. A new server cannot catch up until the
      leader takes the next snapshot.`,
    source: 'tikv/raft-rs#472, where the application must take that snapshot',
    edits: change.snapshot(
      'const follower = followLeader',
      'if (!m.snapshot.servers.includes(env.id)) return { state: s, effects: persistIfChanged(state, s) };\n  const follower = followLeader',
    ),
  },
  'covered-change-outlives-a-snapshot': {
    story: `A snapshot replaces a log that has an uncommitted configuration before the snapshot's last index. The follower
      keeps that configuration, and can win an election among the wrong servers.`,
    source: 'databendlabs/openraft#1808',
    breaksSafety: true,
    edits: [
      importing('snapshot', 'configurationIndex', 'configuration'),
      change.snapshot(
        'return { ...s, snapshot, log, commitIndex',
        `const at = configurationIndex(s, baseIndex(s) + s.log.length);
  const isCovered = !retains && at > s.commitIndex && at <= lastIncludedIndex;
  const { servers } = isCovered ? s.log[at - baseIndex(s) - 1].payload : snapshot;
  return { ...s, snapshot: { ...snapshot, servers }, log, commitIndex`,
      ),
    ],
  },
});
