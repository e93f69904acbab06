import { expect, it } from 'vitest';
import type { Effect, PersistentState } from '../../../skeleton/contract/index.ts';
import { appendEntries, entry, step } from '../../trace/events.test-helper.ts';
import { emptyDisk } from '../../trace/log.ts';
import { unpersisted } from './unpersisted.ts';

const persist = (change: Partial<PersistentState>): Effect => {
  return { type: 'persist', state: { ...emptyDisk, ...change } };
};
const start = step({ n: 1, from: null, input: { type: 'restart' } });
const heartbeat = { type: 'deliver', message: appendEntries() } as const;
const log = [entry(1)];

it('names the earlier step that changed the term, the vote or the log without persisting it', () => {
  const events = [
    start,
    step({ n: 2, to: { currentTerm: 3 }, input: { type: 'electionTimeout' } }),
    step({
      n: 3,
      from: { currentTerm: 3 },
      input: { type: 'clientRequest', command: 'x' },
      to: { log },
    }),
    step({ n: 4, server: 'n1', to: { currentTerm: 9 } }),
    step({ n: 5, from: { currentTerm: 3, log }, input: heartbeat }),
  ];
  expect(unpersisted(events, '')).toEqual([
    'Term 3 on n2 is from #2: `electionTimeout` persisted nothing.',
    'The entry at index 1 on n2 is from #3: `clientRequest` persisted nothing.',
  ]);
  expect(unpersisted(events, 'It was appended at #3 by `clientRequest`.')).toHaveLength(1);
});

it('says if the step persisted something else', () => {
  const voted = { currentTerm: 3, votedFor: 'n1' };
  const events = [
    start,
    step({ n: 2, to: voted, effects: [persist({ currentTerm: 3 })] }),
    step({ n: 3, from: voted, input: heartbeat }),
  ];
  expect(unpersisted(events, '')).toEqual([
    'The vote for n1 on n2 is from #2: `electionTimeout` did not persist it.',
  ]);
});

it('names nothing if the last step is the cause, or if everything is on the disk', () => {
  const change = { n: 2, to: { currentTerm: 3 } };
  expect(unpersisted([start, step(change)], '')).toEqual([]);
  const saved = step({ ...change, effects: [persist({ currentTerm: 3 })] });
  const last = step({ n: 3, from: { currentTerm: 3 }, input: heartbeat });
  expect(unpersisted([start, saved, last], '')).toEqual([]);
});
