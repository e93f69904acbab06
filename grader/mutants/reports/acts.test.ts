import { expect, it } from 'vitest';
import { log, TraceBuilder } from '../../checkers/traces.test-helper.ts';
import { snapshotAt } from '../../trace/events.test-helper.ts';
import { falseActsIn } from './acts.test-helper.ts';

// s1 takes a snapshot and leaves its log uncut. Then it loses its last entry.
const { events } = new TraceBuilder(['s1', 's2'])
  .boot('s1', { currentTerm: 1, log: log(1, 1, 1) })
  .step('s1', { type: 'takeSnapshot', index: 2, data: 'd' }, { snapshot: snapshotAt(2, 1) })
  .timeout('s1', { log: log(1, 1) });
const [uncut, loss] = events.slice(-2).map(({ n }) => n);

it.each([
  `#${uncut}: s1 deleted its entry at index 3 on takeSnapshot in term 1: "c3.1" (term 1)`,
  `#${uncut}: s1, a follower in term 1, appended an entry at index 4 on takeSnapshot`,
  `#${loss}: s1 has an election timeout, and deletes its log from index 9`,
  `In #${loss}, s1 applied an entry from a snapshot at index 1, but had to apply nothing there.`,
  `In #${loss}, s1 persisted an outdated log.`,
  's1 sent s2 a RequestVoteRequest of term 1',
])('the census rejects "%s"', (sentence) => {
  const correct = [
    `#${loss}: s1 deleted its entry at index 5 on electionTimeout in term 1`,
    `In #${loss}, s1 had a heartbeat timeout, but sent nothing to s2.`,
    `#${loss}: s1 is asked to change the servers to s1, s2 and s3, and deletes its log from index 5`,
  ];
  expect(falseActsIn([...correct, sentence], events)).toEqual([sentence]);
});
