import { expect, it } from 'vitest';
import type { Effect, PersistentState } from '../../../skeleton/contract/index.ts';
import { appendEntries, entry, step } from '../../trace/events.test-helper.ts';
import { emptyDisk } from '../../trace/log.ts';
import { unpersistedChange } from './unpersisted.ts';

const persist = (change: Partial<PersistentState>): Effect => {
  return { type: 'persist', state: { ...emptyDisk, ...change } };
};
const start = step({ n: 1, from: null, input: { type: 'restart' } });
const heartbeat = { type: 'deliver', message: appendEntries() } as const;
const log = [entry(1)];

it('finds the server’s own step that changed the first field which the disk lacks', () => {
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
  expect(unpersistedChange(events)).toEqual({ field: 'currentTerm', event: events[1] });
});

it('finds a step that persisted something else', () => {
  const voted = { currentTerm: 3, votedFor: 'n1' };
  const events = [
    start,
    step({ n: 2, to: voted, effects: [persist({ currentTerm: 3 })] }),
    step({ n: 3, from: voted, input: heartbeat }),
  ];
  expect(unpersistedChange(events)).toEqual({ field: 'votedFor', event: events[1] });
});

it('finds nothing if everything is on the disk', () => {
  const change = { n: 2, to: { currentTerm: 3 } };
  const saved = step({ ...change, effects: [persist({ currentTerm: 3 })] });
  const last = step({ n: 3, from: { currentTerm: 3 }, input: heartbeat });
  expect(unpersistedChange([start, saved, last])).toBeUndefined();
});
