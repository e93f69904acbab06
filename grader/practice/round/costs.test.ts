import { expect, it } from 'vitest';
import { lab as lab2A } from '../../../labs/2A/lab.ts';
import { lab as lab2C } from '../../../labs/2C/lab.ts';
import { lab as lab3A } from '../../../labs/3A/lab.ts';
import { compareCosts, costLines } from './costs.ts';

const reference = { messages: 100, bytes: 10_000, writes: 10 };
const runs = [
  { scenario: '2C.1', own: { messages: 150, bytes: 9_000, writes: 10 }, reference },
  { scenario: '2C.2', own: { messages: 90, bytes: 9_000, writes: 40 }, reference },
];

it('shows the totals, and the scenario with the largest factor', () => {
  expect(costLines(lab2C, runs)).toEqual([
    'Your costs in 2 scenarios of lab 2C, with seed 1. No points depend on them.',
    '                  your Raft  the reference',
    '  messages        240        200',
    '  bytes as JSON   18,000     20,000',
    '  writes to disk  50         20',
    'Your largest excess is in 2C.2: 40 writes to disk, where the reference needs 10. To read about it: npx raft-lab hint 2C.2',
  ]);
});

it('leaves out the writes in a lab without crashes', () => {
  const text = costLines(lab2A, runs).join('\n');
  expect(text).not.toContain('writes');
  expect(text).toContain('in 2C.1: 150 messages');
});

it('names a saving only if there is no excess, and no scenario if there is neither', () => {
  const lastLine = (own: typeof reference) =>
    costLines(lab2C, [{ scenario: '2C.1', own, reference }]).at(-1);
  expect(lastLine({ ...reference, bytes: 5_000 })).toMatch(
    /^Your largest saving is in 2C.1: 5,000 b/,
  );
  expect(lastLine(reference)).toBe('Your Raft is close to the reference in each of them.');
});

it('plays nothing for a service, and leaves out a run that was killed', async () => {
  expect(await compareCosts(lab3A, () => Promise.reject(new Error('played')))).toEqual([]);
  expect(await compareCosts(lab2A, async () => undefined)).toEqual([]);
  expect(costLines(lab2A, [])).toEqual([]);
});
