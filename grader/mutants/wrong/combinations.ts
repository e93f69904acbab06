/** Unsafe Rafts whose bug has two parts, or looks like a safe choice. */
import { storage } from '../correct/storage.ts';
import { change, mutantsOf } from '../mutant.ts';

export const combined2A = mutantsOf('2A', {
  'votes-of-a-lost-election-count': {
    story: `A server clears its votes when it hears a newer term, or when its election times out. If it has lost to a leader
      of its own term, it counts them again in its next election.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.election(
        'votesGranted: [env.id],',
        "votesGranted: [...new Set([env.id, ...(state.role === 'candidate' ? [] : state.votesGranted)])],",
      ),
      change.term('currentTerm, votedFor: null,', 'currentTerm, votesGranted: [], votedFor: null,'),
    ],
  },
  'votes-for-itself-when-it-wins': {
    story: `A candidate votes for itself only when that makes it win. It does so even if a rival has got its vote by then.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.election('    votedFor: env.id,', '    votedFor: null,'),
      change.election('votesGranted: [env.id],', 'votesGranted: [],'),
      change.election(
        'hasQuorum(candidate.votesGranted, state, env)',
        'hasQuorum([env.id], state, env)',
      ),
      change.election(
        'hasQuorum(candidate.votesGranted, s, env)',
        'hasQuorum([env.id, ...candidate.votesGranted], s, env)',
      ),
      change.election("    role: 'leader',\n", "    role: 'leader',\n    votedFor: env.id,\n"),
    ],
  },
});

export const combined2C = mutantsOf('2C', {
  'wins-its-term-twice': {
    story: `A leader stores its entries late, and restarts as a candidate. Copies of its votes elect it again, and it gives
      the index of a lost entry to another command.`,
    source: '§5.2; dissertation §10.2.1',
    breaksSafety: true,
    edits: [
      ...storage['stores-at-the-reply'].edits,
      change.restart(
        "role: 'follower',",
        "role: saved.votedFor === env.id ? 'candidate' : 'follower',",
      ),
      change.restart('votesGranted: [],', 'votesGranted: [env.id],'),
    ],
  },
});

export const combined2D = mutantsOf('2D', {
  'lower-commit-index-lets-a-snapshot-in': {
    story: `A follower takes rule 5 of Figure 2 word for word, and installs each snapshot above its commitIndex. A request
      that ends early lowers commitIndex, and a late snapshot then rolls the state machine back.`,
    source: 'Figure 2; Figure 13',
    breaksSafety: true,
    edits: [
      change.replication(
        'Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry));',
        'm.leaderCommit > s.commitIndex ? Math.min(m.leaderCommit, lastNewEntry) : s.commitIndex;',
      ),
      change.commit(
        'lastApplied: commitIndex }',
        'lastApplied: Math.max(s.lastApplied, commitIndex) }',
      ),
    ],
  },
  'refused-snapshot-names-the-last-index': {
    story: `The reply to an old leader's snapshot names the end of the follower's log. If that leader has won the newer
      term, it counts entries that are not its own.`,
    source: '§7',
    breaksSafety: true,
    edits: change.snapshot(
      'respond(s, m, env, 0)',
      'respond(s, m, env, baseIndex(s) + s.log.length)',
    ),
  },
  'refused-snapshot-is-counted': {
    story: `The reply to an old leader's snapshot names commitIndex, and a leader ignores the term of such replies. A deposed
      leader then commits its own entry at that index.`,
    source: '§5.1, §7',
    breaksSafety: true,
    edits: [
      change.snapshot('respond(s, m, env, 0)', 'respond(s, m, env, s.commitIndex)'),
      change.snapshot(
        '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {',
        '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {\n  m = { ...m, term: state.currentTerm };',
      ),
    ],
  },
});
