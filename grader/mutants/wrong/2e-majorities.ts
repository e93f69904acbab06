/** Mutants of lab 2E: which configuration counts, where it is stored, and which servers are heard. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, importing, mutantsOf } from '../mutant.ts';

const NEWEST = 'return configurationAt(s, lastIndex(s), env);';
const COUNTED = 'indexOfQuorum(reached, s, env)';
const ELECTED = 'hasQuorum(candidate.votesGranted, s, env)';
const STRANGERS = 'believesInLeader && isStranger';

/** A candidate counts its votes among these servers. */
function electsAmong(servers: string): readonly Edit[] {
  return [
    change.election(ELECTED, `isQuorum(candidate.votesGranted, ${servers})`),
    importing('election', 'isQuorum', 'quorum'),
  ];
}

/** A leader commits the index that a majority of this list has reached. */
function commitsBy(indexes: string): readonly Edit[] {
  return [
    change.commit(COUNTED, `indexOfMajority(${indexes})`),
    importing('commit', 'indexOfMajority', 'quorum'),
  ];
}

/** The same, with only as many of the highest indexes as the configuration has servers. */
function commitsByBestOf(indexes: string): readonly Edit[] {
  return [
    ...commitsBy(`${indexes}.sort((a, b) => b - a).slice(0, configuration(s, env).length)`),
    importing('commit', 'configuration', 'configuration'),
  ];
}

export const mutants2EMajorities = mutantsOf('2E', {
  // Counting majorities.
  'first-servers-count': {
    story: `Majorities are counted among the servers of the first configuration. In a cluster that has grown from three
      to five servers, two of the first three elect leaders and commit entries.`,
    source: 'redisraft#17',
    losesData: true,
    edits: [...commitsBy('env.servers.map(reached)'), ...electsAmong('env.servers')],
  },
  'knows-the-first-servers-only': {
    story: `A server stores a configuration change but does not use it. It sends entries only to the initial servers and
      counts majorities only among them.`,
    source: 'dissertation §4.1; spec/weakenings, UsesTheFirstServers',
    breaksSafety: true,
    edits: change.configuration(
      "if (payload?.kind === 'config') return payload.servers;\n  return s.snapshot?.servers ?? env.servers;",
      'return payload === null ? [] : env.servers;',
    ),
  },
  'first-servers-elect': {
    story: `Votes are counted among the initial servers, but copies of entries among the current servers. A server can
      become leader without a majority of the current servers.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: electsAmong('env.servers'),
  },
  'first-servers-commit': {
    story: `Copies of entries are counted among the initial servers, but votes among the current servers. A leader can
      commit an entry without a majority of the current servers.`,
    source: 'dissertation §4.1',
    losesData: true,
    edits: commitsBy('env.servers.map(reached)'),
  },
  'counts-from-the-commit-on': {
    story: `A server uses a new configuration only when it is committed. A majority of the old configuration commits the
      change.`,
    source: 'dissertation §4.1; etcd#5004',
    losesData: true,
    edits: change.configuration(NEWEST, 'return configurationAt(s, s.commitIndex, env);'),
  },
  'elects-by-the-committed-configuration': {
    story: `Votes are counted in the last committed configuration. While the change from three to four servers is
      uncommitted, two of the old three servers elect a leader.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: [
      ...electsAmong('configurationAt(s, s.commitIndex, env)'),
      importing('election', 'configurationAt', 'configuration'),
    ],
  },
  'commits-by-the-committed-configuration': {
    story: `Copies of entries are counted in the last committed configuration. Two of the old three servers commit the
      change to four servers.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: [
      ...commitsBy('configurationAt(s, s.commitIndex, env).map(reached)'),
      importing('commit', 'configurationAt', 'configuration'),
    ],
  },
  'removed-server-counts': {
    story: `A leader counts the copies on all servers, even those outside the configuration. An entry can be committed
      with one current server and one removed server.`,
    source: 'hashicorp/raft ccea1b4',
    losesData: true,
    edits: commitsByBestOf('[lastIndex(s), ...Object.values(s.matchIndex)]'),
  },
  'removed-leader-counts-itself': {
    story: `A leader that removes itself counts its own copy. It commits the change when only one of the two remaining
      servers has it, which is not a majority of the new configuration.`,
    source: 'RedisLabs/raft#13',
    losesData: true,
    edits: commitsByBestOf('[...new Set([...configuration(s, env), env.id])].map(reached)'),
  },
  'any-vote-counts': {
    story: `A candidate that is not in its own configuration counts its own vote. It becomes leader with only one vote
      from the three servers in the configuration.`,
    source: 'dissertation §4.2.2',
    losesData: true,
    edits: change.quorum(
      'const inFavour = servers.filter((server) => supporters.includes(server)).length;',
      'const inFavour = supporters.length;',
    ),
  },
  'followers-by-place': {
    story: `A leader stores matchIndex by the position of a server in the configuration. When it removes a server, the
      next one gets a matchIndex that it never reached.`,
    source: 'arrays; §5.3',
    breaksSafety: true,
    edits: change.membership(
      "  return append(leader, { kind: 'config', servers }, env);",
      `  const moved = (known) => Object.fromEntries(servers.map((id, place) => [id, known[current[place]] ?? known[id] ?? 0]));
  const shifted = added === undefined ? { ...leader, matchIndex: moved(leader.matchIndex) } : leader;
  return append(shifted, { kind: 'config', servers }, env);`,
    ),
  },
  'alone-it-adds-without-asking': {
    story: `The leader of a one-server cluster adds a second server and commits the change immediately, because it is a
      majority of the old configuration. The new server does not have the entry.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: change.replication(
      'commitTo(leader, commitIndexOfLeader(leader, env));',
      'commitTo(leader, peers(s, env).length === 0 ? index : commitIndexOfLeader(leader, env));',
    ),
  },
  'commit-stops-at-a-configuration': {
    story: `A leader commits only up to a new configuration, and the rest with the next acknowledgement. A command that
      was acknowledged together with the change waits until another command comes.`,
    source: 'Figure 2, Leaders',
    edits: [
      importing('commit', 'configurationIndex', 'configuration'),
      change.commit(
        'const N = indexOfQuorum(reached, s, env);',
        'const at = configurationIndex(s, lastIndex(s));\n  const stops = at > s.commitIndex && termAt(s, at) === s.currentTerm;\n  const N = Math.min(indexOfQuorum(reached, s, env), stops ? at : Infinity);',
      ),
    ],
  },

  // Storing the configuration.
  'replaced-configuration-counts': {
    story: `A server copies a new configuration to a field when it stores the entry. If another leader replaces the
      entry, the field keeps the replaced configuration.`,
    source: 'rafter#34; scylladb#30936',
    breaksSafety: true,
    edits: [
      change.configuration(NEWEST, `return s.newest ?? configurationAt(s, lastIndex(s), env);`),
      change.replication(
        'return commitTo(log === s.log ? s : { ...s, log }, commitIndex);',
        "const newest = m.entries.findLast(({ payload }) => payload.kind === 'config')?.payload.servers ?? s.newest ?? null;\n  return commitTo(log === s.log ? s : { ...s, log, newest }, commitIndex);",
      ),
      change.replication(
        'log: replaceFrom(s, index, [entry]) };',
        "log: replaceFrom(s, index, [entry]), newest: payload.kind === 'config' ? payload.servers : (s.newest ?? null) };",
      ),
      change.snapshot('lastApplied: commitIndex', 'lastApplied: commitIndex, newest: null'),
    ],
  },
  'first-entry-is-no-configuration': {
    story: `The search for the newest configuration ends one entry too early. It misses a configuration in the first
      entry of the log or in the first entry after a snapshot.`,
    source: 'common mistake',
    losesData: true,
    edits: [
      change.configuration('at > baseIndex(s) && entryAt', 'at > baseIndex(s) + 1 && entryAt'),
      change.configuration(
        'const payload = entryAt(s, configurationIndex(s, index))?.payload;',
        'const at = configurationIndex(s, index);\n  const payload = at === baseIndex(s) + 1 ? undefined : entryAt(s, at)?.payload;',
      ),
    ],
  },
  'first-servers-in-the-snapshot': {
    story: `A snapshot has the servers of the first configuration. After it has replaced the log, majorities are counted
      among the initial servers.`,
    source: 'openraft dba24036; dissertation §5.1',
    losesData: true,
    edits: change.snapshot('configurationAt(s, index, env)', 'env.servers'),
  },
  'newest-servers-in-the-snapshot': {
    story: `A snapshot has the servers of the newest configuration, even if that entry comes after the snapshot and is
      uncommitted. If another leader replaces the entry, the snapshot keeps the wrong servers.`,
    source: 'dissertation §5.1; etcd-raft, "ConfState of the applied index"',
    breaksSafety: true,
    edits: change.snapshot('s, index, env', 's, baseIndex(s) + s.log.length, env'),
  },
  'snapshot-changes-no-servers': {
    story: `A follower that installs a snapshot keeps its own configuration. It counts removed servers and does not know
      the new ones.`,
    source: 'openraft 01e813a5',
    breaksSafety: true,
    edits: change.snapshot(
      'const next = isNew ? install(follower, m.snapshot) : follower;',
      'const servers = configurationAt(follower, baseIndex(follower) + follower.log.length, env);\n  const next = isNew ? install(follower, { ...m.snapshot, servers }) : follower;',
    ),
  },
  'forgets-the-servers-of-the-snapshot': {
    story: `If no entry of the log has a configuration, a server uses the first configuration instead of the one in the
      snapshot. It counts majorities of the wrong servers.`,
    source: 'openraft dba24036',
    losesData: true,
    edits: change.configuration('s.snapshot?.servers ?? env.servers', 'env.servers'),
  },
  'replaced-configuration-stays-in-the-cache': {
    story: `A server caches the position of its newest configuration entry. If a command overwrites that entry, the
      server finds no configuration there and misses the committed one before it. It falls back to the initial servers,
      and the cluster can have two leaders.`,
    source: 'caches; dissertation §4.1',
    losesData: true,
    edits: [
      importing('replication', 'configurationIndex', 'configuration'),
      change.replication(
        '{ ...s, log }, commitIndex',
        '{ ...s, log, cached: firstMissing === configurationIndex(s, lastIndex(s)) ? firstMissing : (s.cached ?? 0) }, commitIndex',
      ),
      change.configuration(
        'baseIndex(s) + 1 + lastConfiguration(s.log)',
        'Math.max(s.cached ?? 0, baseIndex(s) + 1 + lastConfiguration(s.log))',
      ),
    ],
  },
  'remembers-servers-by-the-last-index': {
    story: `A server caches its configuration, keyed by the last index of its log. If another leader replaces the
      configuration and the log has the same length again, the replaced configuration still counts.`,
    source: 'caches; dissertation §4.1',
    breaksSafety: true,
    edits: change.configuration(
      '  return configurationAt(s, lastIndex(s), env);\n}',
      `  const servers = known.get(lastIndex(s)) ?? configurationAt(s, lastIndex(s), env);
  known.set(lastIndex(s), servers);
  return servers;
}
const known = new Map<number, readonly ServerId[]>();`,
    ),
  },
  'looks-back-five-hundred-entries': {
    story: `A server looks for its configuration only in the last 500 entries. After more commands than that, it counts
      by the first configuration again.`,
    source: 'dissertation §4.1',
    breaksSafety: true,
    edits: change.configuration(
      "if (payload?.kind === 'config') return",
      "if (payload?.kind === 'config' && index - configurationIndex(s, index) < 500) return",
    ),
  },
  'configuration-needs-a-higher-index': {
    story: `A follower ignores a configuration whose index is not above that of its last one, even if it replaces that
      one. It counts by the configuration before both.`,
    source: 'one of the two causes in camunda/camunda#57393',
    breaksSafety: true,
    edits: [
      importing('replication', 'configurationIndex', 'configuration'),
      change.replication(
        'return commitTo(log === s.log ? s : { ...s, log }, commitIndex);',
        `const at = configurationIndex({ ...s, log }, baseIndex(s) + log.length);
  const isIgnored = !complete && at >= firstMissing && at <= configurationIndex(s, lastIndex(s));
  const ignored = isIgnored ? { at, term: termAt({ ...s, log }, at) } : (s.ignored ?? null);
  return commitTo(log === s.log ? s : { ...s, log, ignored }, commitIndex);`,
      ),
      change.configuration(
        "if (payload?.kind === 'config') return",
        `const at = configurationIndex(s, index);
  if (s.ignored?.at === at && s.ignored.term === entryAt(s, at)?.term) return configurationAt(s, at - 1, env);
  if (payload?.kind === 'config') return`,
      ),
    ],
  },

  // Messages from servers outside the configuration.
  'removed-server-deposes-leaders': {
    story: `Servers handle every vote request. A removed server that does not know of its removal starts elections again
      and again, and each time the leader steps down.`,
    source: 'dissertation §4.2.3; nats#5331',
    edits: change.configuration(STRANGERS, 'believesInLeader && isStranger && s === null'),
  },
  'takes-the-term-of-whom-it-disregards': {
    story: `A server ignores the vote request of a removed server but adopts its term. The leader steps down all the
      same.`,
    source: 'dissertation §4.2.3, "does not update its term"',
    edits: change.election(
      'if (isDisregarded(state, m, env)) return { state, effects: [] }; // lab 2E',
      'if (isDisregarded(state, m, env)) {\n    return { state: s, effects: [...persistIfChanged(state, s), ...timersAfter(state, s, { restart: false }, env)] };\n  }',
    ),
  },
  'votes-for-no-stranger': {
    story: `A server denies its vote to every candidate that is not in its configuration. A new server, or a leader that
      has removed itself, may be the only one that can win.`,
    source: 'dissertation §4.2.2',
    edits: change.configuration(STRANGERS, 'believesInLeader ? isStranger : isStranger'),
  },
  'follows-no-stranger': {
    story: `A server ignores AppendEntries from a leader that is not in its configuration. It never gets the entry with
      the configuration that includes this leader.`,
    source: 'dissertation §4.2.2',
    edits: change.replication(
      'const follower = followLeader(s, m.from);',
      'if (!peers(s, env).includes(m.from)) return { state: s, effects: persistIfChanged(state, s) };\n  const follower = followLeader(s, m.from);',
    ),
  },
  'believes-in-its-leader-for-ever': {
    story: `A server never forgets the last leader that it heard from. It ignores the vote request of a server outside
      its configuration, even if only that server can win.`,
    source: 'dissertation §4.2.3',
    edits: [
      change.election("    role: 'candidate',\n    leaderId: null,", "    role: 'candidate',"),
      change.term("null, role: 'follower', leaderId: null", "null, role: 'follower'"),
    ],
  },
  'computes-with-the-reply-of-a-stranger': {
    story: `A leader lowers the nextIndex of any server that rejects a request. It has none for a server that was removed
      before its term, so the result is not a number.`,
    source: 'the handout of lab 2E, step 3',
    crashes: true,
    edits: change.replication('?? nextIndexOf(s, m.from) - 1', '?? s.nextIndex[m.from] - 1'),
  },
});
