/** Mutants of lab 2E: rare cases of configuration changes, such as constant load and returning servers. */
import { change, mutantsOf } from '../mutant.ts';
import { membership } from '../right/membership.ts';

export const mutants2ECorners = mutantsOf('2E', {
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
  'takes-the-same-servers-again': {
    story: 'A leader accepts and appends a configuration that changes nothing.',
    source: 'the handout of lab 2E',
    edits: change.membership(
      'added.length + removed.length === 1;',
      'added.length + removed.length <= 1;',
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
    edits: change.election(
      'if (isDisregarded(state, m, env)) return { state, effects: [] }; // lab 2E',
      'if (isDisregarded(state, m, env) || configuration(state, env).length === 0) return { state, effects: [] };',
    ),
  },
  'followers-by-place': {
    story: `A leader stores matchIndex by the position of a server in the configuration. When it removes a server, the
      next one gets a matchIndex that it never reached.`,
    source: 'arrays; §5.3',
    edits: change.membership(
      "  return append(leader, { kind: 'config', servers }, env);",
      `  const moved = (known) => Object.fromEntries(servers.map((id, place) => [id, known[current[place]] ?? known[id] ?? 0]));
  const shifted = added === undefined ? { ...leader, matchIndex: moved(leader.matchIndex) } : leader;
  return append(shifted, { kind: 'config', servers }, env);`,
    ),
  },
  'replaced-configuration-stays-in-the-cache': {
    story: `A server caches the position of its newest configuration entry. If a command overwrites that entry, the
      server finds no configuration there and misses the committed one before it. It falls back to the initial servers,
      and the cluster can have two leaders.`,
    source: 'caches; dissertation §4.1',
    edits: change.log('else if (before < kept)', 'else if (before <= kept)'),
  },
  'remembers-servers-by-the-last-index': {
    story: `A server caches its configuration, keyed by the last index of its log. If another leader replaces the
      configuration and the log has the same length again, the replaced configuration still counts.`,
    source: 'caches; dissertation §4.1',
    edits: change.configuration(
      '  return configurationAt(s, lastIndex(s), env);\n}',
      `  const servers = known.get(lastIndex(s)) ?? configurationAt(s, lastIndex(s), env);
  known.set(lastIndex(s), servers);
  return servers;
}
const known = new Map<number, readonly ServerId[]>();`,
    ),
  },
  'snapshot-hides-the-committed-configuration': {
    story: `A leader that removes itself looks for the last committed configuration only in its log. If that is in the
      snapshot, the leader starts no election after a crash. Nobody else can win one, because that server has the
      longest log.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(
      'configurationAt(s, s.commitIndex, env).includes(env.id);',
      '(s.snapshot === null || configurationIndex(s, s.commitIndex) > baseIndex(s)) && configurationAt(s, s.commitIndex, env).includes(env.id);',
    ),
  },
  'snapshot-hides-the-later-configuration': {
    story: `A server that replaces the start of its log with a snapshot forgets that the remaining entries include a
      configuration. It uses the older configuration in the snapshot.`,
    source: 'caches; dissertation §4.1',
    edits: change.log(
      'return entriesFrom(s, index + 1, s.log.length);',
      'const rest = entriesFrom(s, index + 1, s.log.length);\n  lastConfigurations.set(rest, -1);\n  return rest;',
    ),
  },
  'proves-itself-once': {
    story: `A leader checks only before its first change that it has committed an entry of its term. When it leads again
      in a later term, an uncommitted change from another leader can still take effect.`,
    source: 'Ongaro, "bug in single-server membership changes", raft-dev 2015',
    edits: [
      change.membership('if (!hasCommitted(s))', 'if (s.isProven !== true && !hasCommitted(s))'),
      change.membership(
        'const leader = added === undefined ? s : meet(s, added);',
        'const leader = { ...(added === undefined ? s : meet(s, added)), isProven: true };',
      ),
    ],
  },
  'waiting-server-crashes-when-asked': {
    story: `A server that knows no configuration crashes when an administrator asks it for a change.`,
    source: 'openraft#1242, openraft#1244',
    edits: change.membership(
      '  const current = configuration(s, env);\n',
      "  const current = configuration(s, env);\n  if (current.length === 0) throw new Error('called unwrap on a None value');\n",
    ),
  },
  'waiting-server-crashes-at-a-command': {
    story: 'A server that knows no configuration crashes when a client sends it a command.',
    source: 'openraft#1242',
    edits: change.replication(
      "  if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
      "  if (env.servers.length === 0 && s.log.length === 0 && s.snapshot === null) throw new Error('no members');\n  if (s.role !== 'leader') return { state: s, effects: [rejected(s.leaderId)] };",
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
  'alone-it-adds-without-asking': {
    story: `The leader of a one-server cluster adds a second server and commits the change immediately, because it is a
      majority of the old configuration. The new server does not have the entry.`,
    source: 'dissertation §4.1',
    edits: change.replication(
      'commitTo(leader, commitIndexOfLeader(leader, env));',
      'commitTo(leader, peers(s, env).length === 0 ? index : commitIndexOfLeader(leader, env));',
    ),
  },
  'snapshot-of-itself-only': {
    story: `A leader that started as a one-server cluster lists only itself in its snapshots. A new server that installs
      one believes that the cluster has a single member, and so does the leader after a restart.`,
    source: 'caches; dissertation §4.1',
    edits: change.snapshot(
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };',
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers: env.servers.length === 1 ? env.servers : servers, data };',
    ),
  },
});
