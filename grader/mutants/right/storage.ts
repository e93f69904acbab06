/** Variants that write to disk or handle snapshots differently. */
import { change, variantsOf } from '../mutant.ts';

const IF_CHANGED = 'return sameTerm && sameVote && sameLog ? nothing : [persist(after)];';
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
  'sends-before-it-stores': {
    story: `A leader sends new entries before they are on its own disk (dissertation §10.2.1). Its own copy does not
      count until then.`,
    edits: [
      change.replication('      persist(leader),\n', ''),
      change.replication(
        '      accepted(index, s.currentTerm),\n',
        '      persist(leader),\n      accepted(index, s.currentTerm),\n',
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
  'keeps-its-log': {
    story: `A follower whose log already contains a snapshot’s last entry responds and does nothing else, as in step 6
      of Figure 13. It applies its own entries.`,
    edits: change.snapshot(
      'const isNew = lastIncludedIndex > follower.commitIndex;',
      `const isThere = termAt(follower, lastIncludedIndex) === m.snapshot.lastIncludedTerm;
  const isNew = lastIncludedIndex > follower.commitIndex && !isThere;`,
    ),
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
