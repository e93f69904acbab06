import { expect, it } from 'vitest';
import type { StepEvent } from '../../trace/event.ts';
import { earlyElectionIn } from './early-election.ts';

const follower = { role: 'follower', currentTerm: 1 };
const timer = { type: 'setTimer', timer: 'election', ms: 200 };
const notice = { type: 'Custom', name: 'Stored', from: 's1', to: 's1', body: { write: 1 } };
const [writes, written] = [
  { type: 'send', message: notice },
  { type: 'deliver', message: notice },
];
const heartbeat = { type: 'deliver', message: { type: 'AppendEntriesRequest', term: 1 } };

/** The cause of an election at 200 ms, whose timer is from the start. */
function causeAfter(effects: object[], ...between: object[]) {
  const steps = [
    { at: 0, input: { type: 'restart' }, before: null, effects: [timer, ...effects] },
    ...between,
    { at: 200, input: { type: 'electionTimeout' }, state: { role: 'candidate', currentTerm: 2 } },
  ].map((step, n) => ({
    ...{ kind: 'step', n, server: 's1', before: follower, state: follower, effects: [] },
    ...step,
  }));
  return earlyElectionIn(steps as unknown as StepEvent[])?.event.at;
}

it('blames a follower that hears its leader, and leaves its timer running', () => {
  expect(causeAfter([], { at: 100, input: heartbeat })).toBe(100);
});

it('excuses that only while a write is in flight', () => {
  expect(causeAfter([writes], { at: 100, input: heartbeat })).toBeUndefined();
  expect(causeAfter([writes], { at: 9, input: written }, { at: 100, input: heartbeat })).toBe(100);
});

it('blames a short timer during a write', () => {
  const short = { at: 100, input: heartbeat, effects: [{ ...timer, ms: 100 }] };
  expect(causeAfter([writes], short)).toBe(100);
});
