/** Mutants of lab 2D: how leader and follower find where their logs differ, if a log starts after a snapshot. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2DFastBackup = mutantsOf('2D', {
  'hint-counts-without-the-snapshot': {
    story: `A follower whose log is too short ignores its snapshot when it calculates conflictIndex. The leader sends a
      whole snapshot to a follower that lacks only a few entries.`,
    source: '§7',
    edits: change.replication('conflictIndex: lastIndex(s) + 1', 'conflictIndex: s.log.length + 1'),
  },
  'hint-of-an-empty-log-is-in-the-snapshot': {
    story: `A follower that has only a snapshot returns its last included index as conflictIndex, instead of the index
      after it. The leader sends the snapshot again.`,
    source: 'the contract, `conflictIndex`',
    edits: change.replication(
      'conflictIndex: lastIndex(s) + 1 };',
      'conflictIndex: s.snapshot !== null && s.log.length === 0 ? lastIndex(s) : lastIndex(s) + 1 };',
    ),
  },
  'search-for-a-term-runs-below-the-snapshot': {
    story: `A follower searches its log for the first entry of a conflicting term, and does not stop at its snapshot. It
      crashes, restarts from the same disk, and crashes again with the next heartbeat.`,
    source: '§5.3, §7',
    crashes: true,
    edits: change.log(
      'while (first - 1 > baseIndex(s) && termAt(s, first - 1) === term) first -= 1;',
      'while (first > 1 && s.log[first - 2 - baseIndex(s)].term === term) first -= 1;',
    ),
  },
  'leader-searches-below-its-snapshot': {
    story: `A leader searches its log for the last entry of the conflicting term, and does not stop at its snapshot. It
      crashes when a follower has an older term.`,
    source: '§5.3, §7',
    crashes: true,
    edits: [
      change.log(
        'for (let index = lastIndex(s); index >= baseIndex(s); index -= 1) {\n    const here = termAt(s, index) ?? 0;',
        'for (let index = lastIndex(s); index >= 1; index -= 1) {\n    const here = s.log[index - baseIndex(s) - 1].term;',
      ),
    ],
  },
  'no-fast-backup-after-snapshot': {
    story: `A follower searches for the first entry of the conflicting term as if it had no snapshot. The leader goes
      back by one entry per rejection.`,
    source: '§5.3, §7',
    edits: change.log(
      'while (first - 1 > baseIndex(s) && termAt(s, first - 1) === term)',
      'while (first - 1 > baseIndex(s) && s.log[first - 2]?.term === term)',
    ),
  },
});
