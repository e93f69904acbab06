import { expect, it } from 'vitest';
import { slowCodeLines } from './time-spent.ts';

const batch = { totalMs: 2_000, handlerMs: { restart: 200, clientRequest: 1_400 }, cloneMs: 0 };

it('names structuredClone, or else the slowest handler', () => {
  expect(slowCodeLines([batch, { ...batch, cloneMs: 1_200 }])[0]).toMatch(
    /^Your handlers took 80% of the time, structuredClone alone 30%\./,
  );
  expect(slowCodeLines([batch, batch])[0]).toContain('clientRequest alone 70%.');
});

it('says nothing about a short wait, or if the grader took the time', () => {
  expect(slowCodeLines([batch])).toEqual([]);
  expect(slowCodeLines([{ ...batch, totalMs: 4_000 }])).toEqual([]);
});
