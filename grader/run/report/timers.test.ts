import { expect, it } from 'vitest';
import type { Effect } from '../../../skeleton/contract/index.ts';
import { step } from '../../trace/events.test-helper.ts';
import { sleepers } from './timers.ts';

const servers = ['s1', 's2', '3'];
const run = { servers: [...servers, 'new'], puppets: [], initial: servers };
const set: Effect = { type: 'setTimer', timer: 'election', ms: 200 };
const cancel: Effect = { type: 'cancelTimer', timer: 'election' };

it('names the servers without a timer, and the event that took the last one', () => {
  const events = [
    step({ n: 1, server: 's1', input: { type: 'restart' }, effects: [set] }),
    step({ n: 2, server: 's2', input: { type: 'restart' }, effects: [set] }),
    step({ n: 3, server: '3', input: { type: 'restart' } }),
    step({ n: 4, server: 's1', input: { type: 'electionTimeout' }, effects: [set] }),
    step({ n: 5, server: 's2', input: { type: 'heartbeatTimeout' }, effects: [cancel] }),
    step({ n: 6, server: 's2', input: { type: 'heartbeatTimeout' } }),
  ];
  expect(sleepers({ run, events }).map(({ text }) => text)).toEqual([
    's2: follower, term 0, no election timer since #5 (heartbeatTimeout)',
    '"3": follower, term 0, no election timer since #3 (restart)',
  ]);
});

it('does not name a crashed server', () => {
  const events = [
    step({ n: 1, server: 's1', input: { type: 'electionTimeout' } }),
    { kind: 'crash', n: 2, at: 0, server: 's1' } as const,
  ];
  expect(sleepers({ run, events })).toEqual([]);
});

it('names a new server only from the step that adds it', () => {
  const log = [{ term: 1, payload: { kind: 'config', servers: ['s1', 'new'] } }] as const;
  const waits = step({ n: 1, server: 'new', input: { type: 'electionTimeout' } });
  const added = step({ n: 2, server: 'new', input: { type: 'heartbeatTimeout' }, to: { log } });
  expect(sleepers({ run, events: [waits] })).toEqual([]);
  expect(sleepers({ run, events: [waits, added] }).map(({ since }) => since)).toEqual([added]);
});

it('does not name a server that was removed', () => {
  const log = [{ term: 1, payload: { kind: 'config', servers: ['s2'] } }] as const;
  const events = ['s1', 's2'].map((server, at) =>
    step({ n: at + 1, server, input: { type: 'restart' }, to: { log, commitIndex: 1 } }),
  );
  expect(sleepers({ run, events }).map(({ text }) => text)).toEqual([
    's2: follower, term 0, no election timer since #2 (restart)',
  ]);
});
