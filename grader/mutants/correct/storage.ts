/** Variants that write to disk or handle snapshots differently. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, variantsOf } from '../mutant.ts';
import { wrapped } from './replication.ts';

const IF_CHANGED = 'return sameTerm && sameVote && sameLog ? nothing : [persist(after)];';
const STARTED = 'return { state, effects: [...restored, armElectionTimer(env)] };';

/** A server writes this expression over its state `s` to disk with every `persist`, as the field `commit`. */
export function storesCommit(value: string): Edit {
  return change.effects('state: durable(s) };', `state: { ...durable(s), commit: ${value} } };`);
}

/** A restarted server commits and applies its entries up to the field `commit` of its disk. */
export const appliesStoredCommit: readonly Edit[] = [
  change.restart(
    'import { baseIndex }',
    "import { commitTo } from './commit.ts';\nimport { baseIndex }",
  ),
  change.restart(
    STARTED,
    `const known = commitTo(state, Math.max(state.commitIndex, saved.commit ?? 0));
  return { state: known.state, effects: [...restored, ...known.effects, armElectionTimer(env)] };`,
  ),
];

const IS_NEW = 'const isNew = lastIncludedIndex > follower.commitIndex;';

/** A leader stores a new entry at once only if it is alone. */
const appendsInMemory = change.replication(
  '      persist(leader),\n',
  '      ...(committed.effects.length > 0 ? [persist(leader)] : []),\n',
);

export const storage = variantsOf({
  'stores-the-term-first': {
    story: `A server writes its term and its vote to disk before its log. In between, the disk has the new term with the
      old log, as if no entry had arrived yet.`,
    edits: change.term(
      IF_CHANGED,
      `const { log, snapshot } = before;
  return sameTerm && sameVote && sameLog ? nothing : [persist({ ...after, log, snapshot }), persist(after)];`,
    ),
  },
  'stores-twice': {
    story: 'A server writes everything to disk twice. This is slow but safe.',
    edits: [
      change.term(
        IF_CHANGED,
        IF_CHANGED.replace('[persist(after)]', '[persist(after), persist(after)]'),
      ),
      change.replication(
        '      persist(leader),\n',
        '      persist(leader),\n      persist(leader),\n',
      ),
    ],
  },
  'writes-at-restart': {
    story: `A restarted server writes the state that it has read back to disk, like a server that repairs its files.`,
    edits: [
      change.restart(
        'return { state, effects: [...restored, armElectionTimer(env)] };',
        'return { state, effects: [persist(saved), ...restored, armElectionTimer(env)] };',
      ),
      change.restart('import { durable, restore }', 'import { durable, persist, restore }'),
    ],
  },
  'stores-its-commit-index': {
    story: `A server stores its commitIndex whenever it writes to disk, and applies those entries when it restarts, as
      etcd does. Committed entries stay committed.`,
    edits: [storesCommit('s.commitIndex'), ...appliesStoredCommit],
  },
  'stores-in-every-step': {
    story: `Every step ends with a write to disk, also a timeout or a restart. Only this write has the commitIndex, so a
      server stores it after the entries that it covers.`,
    edits: [
      ...appliesStoredCommit,
      change.raft(
        'import { changeServers }',
        "import { durable } from './effects.ts';\nimport { changeServers }",
      ),
      ...wrapped(`function wrap(handler) {
  return (...input) => {
    const { state, effects } = handler(...input);
    return { state, effects: [...effects, { type: 'persist', state: { ...durable(state), commit: state.commitIndex } }] };
  };
}`),
    ],
  },
  'recalls-its-commit-index-later': {
    story: `A server stores a commitIndex that lags by one. It returns to that index in the first step after its
      restart, and applies the entries there.`,
    edits: [
      storesCommit('s.commitIndex - 1'),
      change.restart(
        '    votesGranted: [],',
        '    recalled: saved.commit ?? 0,\n    votesGranted: [],',
      ),
      change.raft(
        'export const raft: Raft = {',
        `import { commitTo } from './commit.ts';

const recalling = (handler) => (s, ...input) => {
  if (s.recalled <= s.commitIndex) return handler(s, ...input);
  const known = commitTo(s, s.recalled);
  const { state, effects } = handler(known.state, ...input);
  return { state, effects: [...known.effects, ...effects] };
};
const allRecalling = ({ restart, ...others }) => ({
  restart,
  ...Object.fromEntries(Object.entries(others).map(([name, handler]) => [name, recalling(handler)])),
});

export const raft: Raft = allRecalling({`,
      ),
      change.raft('  changeServers,\n};', '  changeServers,\n});'),
    ],
  },
  'acknowledges-its-commit-index': {
    story: `A follower acknowledges its commitIndex if the request ends before it. The log of every later leader has
      the same committed entries.`,
    edits: change.replication(
      'const matchIndex = m.prevLogIndex + m.entries.length;',
      'const matchIndex = Math.max(m.prevLogIndex + m.entries.length, s.commitIndex);',
    ),
  },
  'sends-before-it-stores': {
    story: `A leader sends new entries before they are on its own disk (dissertation §10.2.1). Its own copy does not
      count until then.`,
    edits: [
      change.replication('      persist(leader),\n', ''),
      // A single voter commits the entry at once. Its learners must not hear of that before the entry is stored.
      change.replication(
        '      ...replicateToAll(committed.state, env),\n',
        '      ...replicateToAll(leader, env),\n',
      ),
      change.replication(
        '      accepted(index, s.currentTerm),\n',
        '      persist(leader),\n      accepted(index, s.currentTerm),\n',
      ),
    ],
  },
  'stores-at-the-reply': {
    story: `A leader sends new entries first, and stores them when a follower responds.`,
    edits: [
      appendsInMemory,
      change.replication(
        'if (counts) return m.success ? advance(s, m, env) : goBack(s, m, env);',
        `if (counts) {
    const { state, effects } = m.success ? advance(s, m, env) : goBack(s, m, env);
    return { state, effects: [persist(s), ...effects] };
  }`,
      ),
    ],
  },
  'stores-when-it-commits': {
    story: `A leader stores its entries as late as it can: in the step in which its own copy counts toward a majority.`,
    edits: [
      appendsInMemory,
      change.replication(
        'const committed = commitTo(informed, commitIndexOfLeader(informed, env));',
        `const { state, effects } = commitTo(informed, commitIndexOfLeader(informed, env));
  const committed = { state, effects: effects.length > 0 ? [persist(s), ...effects] : [] };`,
      ),
    ],
  },
  'stores-with-heartbeats': {
    story: `A leader stores its entries with the next heartbeat, and counts its own copy from then on. It skips
      that write if its followers alone were the majority.`,
    edits: [
      appendsInMemory,
      change.election(
        'forEach(others, 0),',
        'forEach(others, 0), ownMatchIndex: lastIndex(candidate),',
      ),
      change.replication(
        'replaceFrom(s, index, [entry]) };',
        'replaceFrom(s, index, [entry]) };\n  if (peers(leader, env).length === 0) leader.ownMatchIndex = index;',
      ),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `  const stored = s.commitIndex < lastIndex(s) ? { ...s, ownMatchIndex: lastIndex(s) } : s;
  const { state, effects: applied } = commitTo(stored, commitIndexOfLeader(stored, env));
  const effects = stored === s ? [] : [persist(s), ...applied];
  if (!belongs(state, env)) return stepDown({ state, effects });
  return { state, effects: [...effects, ...replicateToAll(state, env), armHeartbeatTimer()] };`,
      ),
    ],
  },
  'back-to-the-match': {
    story: `After one rejection, a leader continues after the last entry that is known to match. It sends more than
      necessary and needs only one retry.`,
    edits: [
      change.replication('if (lastOfTerm !== undefined) return lastOfTerm + 1;\n', ''),
      change.replication(
        'return m.conflictIndex ?? nextIndexOf(s, m.from) - 1;',
        'return Math.min(matchIndexOf(s, m.from) + 1, nextIndexOf(s, m.from) - 1);',
      ),
    ],
  },
  'sorts-the-fields-of-a-snapshot': {
    story: `A server stores the data of a snapshot with its fields sorted by name, as Go does with a map. The order of
      fields is no part of a JSON value.`,
    edits: change.snapshot(
      'lastIncludedTerm, servers, data };',
      `lastIncludedTerm, servers, data: JSON.parse(JSON.stringify(data), (_, value) => {
        const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
        return isObject ? Object.fromEntries(Object.keys(value).sort().map((name) => [name, value[name]])) : value;
      }) };`,
    ),
  },
  'keeps-its-log': {
    story: `A follower whose log already contains a snapshot’s last entry responds and does nothing else, as in step 6
      of Figure 13. It applies its own entries.`,
    edits: change.snapshot(
      IS_NEW,
      `const isThere = termAt(follower, lastIncludedIndex) === m.snapshot.lastIncludedTerm;
  const isNew = lastIncludedIndex > follower.commitIndex && !isThere;`,
    ),
  },
  'installs-at-its-commit-index': {
    story: `A follower also installs a snapshot that ends exactly at its commitIndex, unless it has that snapshot. The
      state machine gets the state that it already has.`,
    edits: [
      change.snapshot(
        IS_NEW,
        'const isNew = lastIncludedIndex > baseIndex(follower) && lastIncludedIndex >= follower.commitIndex;',
      ),
      change.snapshot('lastIncludedIndex > s.lastApplied', 'lastIncludedIndex >= s.lastApplied'),
    ],
  },
  'installs-what-it-has': {
    story: `A follower stores every snapshot that is not older than its own. It restores the state machine unless that
      has applied later entries.`,
    edits: [
      change.snapshot(IS_NEW, 'const isNew = lastIncludedIndex >= baseIndex(follower);'),
      change.snapshot('...(isNew ?', '...(lastIncludedIndex >= follower.lastApplied ?'),
      change.snapshot('lastIncludedIndex > s.lastApplied', 'true'),
      change.snapshot(
        'commitIndex = lastIncludedIndex;',
        'commitIndex = Math.max(s.commitIndex, lastIncludedIndex);',
      ),
      change.snapshot(
        'lastApplied: commitIndex',
        'lastApplied: Math.max(s.lastApplied, lastIncludedIndex)',
      ),
    ],
  },
  'answers-with-its-commit-index': {
    story: `The response to a late snapshot has the follower’s commitIndex. The log of every later leader has the same
      committed entries.`,
    edits: change.snapshot(
      'send(respond(next, m, env, lastIncludedIndex)),',
      'send(respond(next, m, env, Math.max(lastIncludedIndex, next.commitIndex))),',
    ),
  },
  'snapshots-now-and-then': {
    story: `A leader sends a snapshot with about one heartbeat in three, to save bandwidth, and an empty request with
      the others.`,
    edits: [
      change.replication(
        'if (snapshot !== null && isGone) {',
        'if (snapshot !== null && isGone && env.random() < 0.33) {',
      ),
      change.replication(
        'const prevLogIndex = nextIndexOf(s, to) - 1;\n',
        'const prevLogIndex = Math.max(baseIndex(s), nextIndexOf(s, to) - 1);\n',
      ),
    ],
  },
});
