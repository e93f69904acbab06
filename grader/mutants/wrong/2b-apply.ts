/** Mutants of lab 2B: what followers treat as committed, and what servers apply. */
import { change, mutantsOf } from '../mutant.ts';

const FOLLOWER_COMMIT = 'Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry))';

export const mutants2BApply = mutantsOf('2B', {
  'commits-to-its-own-end': {
    story: `A follower advances commitIndex to the end of its log instead of the last new entry. The entries in between
      may be from an old leader, and the follower applies them.`,
    source: "Students' Guide; copycat#265; scylladb#9965; MIT suite, mutant 36",
    breaksSafety: true,
    edits: change.replication(
      'Math.min(m.leaderCommit, lastNewEntry)',
      'Math.min(m.leaderCommit, Math.max(lastNewEntry, log.length))',
    ),
  },
  'commits-to-its-own-end-batching': {
    story: `Like commits-to-its-own-end, but in the variant with empty heartbeats, where any message may stop short of
      the end of the follower’s log.`,
    source: "Students' Guide; rabbitmq/ra#508",
    host: 'batching',
    breaksSafety: true,
    edits: change.replication(
      'Math.min(m.leaderCommit, lastNewEntry)',
      'Math.min(m.leaderCommit, Math.max(lastNewEntry, log.length))',
    ),
  },
  'commits-what-it-is-told': {
    story: `A follower sets commitIndex to leaderCommit without any limit. commitIndex can then be beyond the end of the
      log, or include entries from an old leader.`,
    source: 'Figure 2, AppendEntries 5',
    breaksSafety: true,
    crashes: true,
    edits: change.replication('Math.min(m.leaderCommit, lastNewEntry)', 'm.leaderCommit'),
  },
  'commit-index-goes-back': {
    story: `A late message with a smaller leaderCommit lowers commitIndex. The follower applies entries a second time.`,
    source: 'PySyncObj#166; raft.tla#19',
    breaksSafety: true,
    edits: change.replication(FOLLOWER_COMMIT, 'Math.min(m.leaderCommit, lastNewEntry)'),
  },
  'commits-what-it-stores': {
    story: `A follower applies entries when it stores them. If the leader fails, the next leader may replace them.`,
    source: '§5.3',
    losesData: true,
    edits: change.replication(FOLLOWER_COMMIT, 'Math.max(s.commitIndex, lastNewEntry)'),
  },
  'commits-what-it-refuses': {
    story: `A follower rejects a message that does not match its log, but still uses the leaderCommit of that message.
      It applies entries from an old leader.`,
    source: 'Figure 2, AppendEntries 2 and 5',
    losesData: true,
    edits: change.replication(
      ': { state: follower, effects: [] };',
      ': commitTo(follower, Math.max(follower.commitIndex, Math.min(m.leaderCommit, lastIndex(follower))));',
    ),
  },
  'applies-all-it-has': {
    story: `When commitIndex advances, a server applies its log to the end. The next leader may replace the uncommitted
      entries.`,
    source: 'willemt/raft 30e4688',
    losesData: true,
    edits: [
      change.commit('index <= commitIndex; index += 1', 'index <= lastIndex(s); index += 1'),
      change.commit('lastApplied: commitIndex }', 'lastApplied: lastIndex(s) }'),
    ],
  },
  'applies-one-commit-late': {
    story: `A server applies a committed entry only when a later entry is committed. The last command is never applied.`,
    source: "Students' Guide",
    edits: [
      change.commit('index <= commitIndex; index += 1', 'index <= s.commitIndex; index += 1'),
      change.commit('lastApplied: commitIndex }', 'lastApplied: s.commitIndex }'),
    ],
  },
  'new-leader-applies-again': {
    story: `A new leader applies its log from the start, as if it had restarted. Its state machine gets each command
      twice.`,
    source: '§5.3; openraft 8cd24ba0',
    breaksSafety: true,
    edits: change.election("role: 'leader',\n", "role: 'leader',\n    lastApplied: 0,\n"),
  },
  'applies-in-reverse': {
    story: `When several entries are committed together, a server applies them in reverse order. Its state machine
      differs from those of the other servers.`,
    source: '§5.3',
    breaksSafety: true,
    edits: change.commit(
      'effects.push(apply(index, entry));',
      'effects.unshift(apply(index, entry));',
    ),
  },
  'applies-the-last-one-again': {
    story: `A server takes lastApplied as the next entry to apply. With each commit, it applies one entry a second time.`,
    source: "Students' Guide; openraft 8cd24ba0",
    breaksSafety: true,
    edits: change.commit('s.lastApplied + 1', 'Math.max(1, s.lastApplied)'),
  },
});
