/** Mutants of lab 2D: requests that start inside a snapshot, silence after a snapshot, and very long histories. */
import { change, mutantsOf } from '../mutant.ts';

const RESTARTS_TIMER =
  "{ type: 'setTimer', timer: 'election', ms: 150 + Math.floor(env.random() * 150) }";

export const mutants2DEdges = mutantsOf('2D', {
  'search-for-a-term-runs-below-the-snapshot': {
    story: `A follower searches its log for the first entry of a conflicting term, and does not stop at its snapshot. It
      crashes, restarts from the same disk, and crashes again with the next heartbeat.`,
    source: '§5.3, §7',
    edits: change.log(
      'while (first - 1 > baseIndex(s) && termAt(s, first - 1) === term) first -= 1;',
      'while (first > 1 && s.log[first - 2 - baseIndex(s)].term === term) first -= 1;',
    ),
  },
  'leader-searches-below-its-snapshot': {
    story: `A leader searches its log for the last entry of the conflicting term, and does not stop at its snapshot. It
      crashes when a follower has an older term.`,
    source: '§5.3, §7',
    edits: [
      change.log(
        'for (let index = lastIndex(s); index >= baseIndex(s); index -= 1) {\n    const here = termAt(s, index) ?? 0;',
        'for (let index = lastIndex(s); index >= 1; index -= 1) {\n    const here = s.log[index - baseIndex(s) - 1].term;',
      ),
    ],
  },
  'refuses-under-the-snapshot': {
    story: `A follower rejects a request that starts before its snapshot. The leader cannot know that the follower has
      these entries, and tries the same request forever.`,
    source: 'scylladb#9552',
    edits: change.log(
      'return place.index < baseIndex(s) || termAt(s, place.index) === place.term;',
      'return termAt(s, place.index) === place.term;',
    ),
  },
  'voter-counts-entries-after-its-snapshot': {
    story: `A voter compares the last index of a candidate with the number of entries after its own snapshot. A server
      without the last committed entry becomes leader.`,
    source: 'spec/weakenings, ForgetsTheLengthOfItsSnapshot',
    edits: change.log(
      'const notShorter = last.index >= lastIndex(s);',
      'const notShorter = last.index >= s.log.length;',
    ),
  },
  'installs-only-longer-snapshots': {
    story: `A follower installs a snapshot only if the snapshot extends beyond its own log. It keeps entries from an old
      leader, and acknowledges the snapshot.`,
    source: 'spec/weakenings, InstallsOnlyLongerSnapshots',
    edits: change.snapshot(
      'const isNew = lastIncludedIndex > follower.commitIndex;',
      'const isNew = lastIncludedIndex > baseIndex(follower) + follower.log.length;',
    ),
  },
  'second-snapshot-cuts-too-much': {
    story: `A server cuts its log at the index of the snapshot, as if the log started at index 1. The first snapshot is
      correct. The second one deletes entries that a majority needs.`,
    source: 'spec/weakenings, CutsAsIfItWereTheFirst',
    edits: change.snapshot('log: entriesAfter(s, index)', 'log: s.log.slice(index)'),
  },
  'old-snapshot-restarts-the-timer': {
    story: `A snapshot from a leader of an older term restarts the election timer. An old leader that receives nothing
      blocks all elections.`,
    source: 'd-engine#442',
    edits: change.snapshot(
      'if (fromOldLeader) return { state: s, effects: [send(respond(s, m, env, 0))] };',
      `if (fromOldLeader) return { state: s, effects: [...(s.role === 'leader' ? [] : [${RESTARTS_TIMER}]), send(respond(s, m, env, 0))] };`,
    ),
  },
  'no-timer-after-a-snapshot': {
    story: `A follower that installs a snapshot cancels its election timer and waits for the next message. If the leader
      fails before that, the follower waits forever.`,
    source: 'seaweedfs#6067',
    edits: change.snapshot(
      '      ...(isNew ? [restore(m.snapshot)] : []),\n',
      "      ...(isNew ? [{ type: 'cancelTimer', timer: 'election' }, restore(m.snapshot)] : []),\n",
    ),
  },
  'last-term-outlives-the-log': {
    story: `A server remembers the term of its last entry, and does not forget it when a snapshot replaces the log. Its
      vote requests then have a wrong lastLogTerm.`,
    source: 'caches; §5.4.1',
    edits: [
      change.replication(
        'log === s.log ? s : { ...s, log }',
        'log === s.log ? s : { ...s, log, endTerm: log.at(-1)?.term }',
      ),
      change.replication(
        'log: replaceFrom(s, index, [entry]) }',
        'log: replaceFrom(s, index, [entry]), endTerm: s.currentTerm }',
      ),
      change.election('lastLogTerm: lastTerm(s),', 'lastLogTerm: s.endTerm ?? lastTerm(s),'),
    ],
  },
  'indexes-in-thirty-two-bits': {
    story: `A server stores the last index of its snapshot as a 32-bit integer. After two billion entries, the index
      becomes negative.`,
    source: 'bit operations in JavaScript',
    edits: change.log(
      'return s.snapshot === null ? 0 : s.snapshot.lastIncludedIndex;',
      'return s.snapshot === null ? 0 : s.snapshot.lastIncludedIndex | 0;',
    ),
  },
  'walks-through-its-whole-history': {
    story: `A server scans all indexes from 1 whenever it commits. After years of operation, each step takes longer than
      an election.`,
    source: '§7',
    edits: change.commit(
      'for (let index = s.lastApplied + 1; index <= commitIndex; index += 1) {',
      'for (let index = 1; index <= commitIndex; index += 1) {\n    if (index <= s.lastApplied) continue;',
    ),
  },
});
