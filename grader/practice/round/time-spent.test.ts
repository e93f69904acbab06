import { expect, it } from 'vitest';
import { slowCodeLines } from './time-spent.ts';

const run = { totalMs: 4_000, handlerMs: { restart: 400, clientRequest: 2_800 }, cloneMs: 0 };

it('names structuredClone, or else the slowest handler', () => {
  expect(slowCodeLines([run, { ...run, cloneMs: 2_400 }], 1)[0]).toMatch(
    /^Your handlers took 80% of the time, structuredClone alone 30%\./,
  );
  expect(slowCodeLines([run, run], 1)[0]).toContain('clientRequest alone 70%.');
});

it('says nothing about a short wait, also if many workers have shared the time', () => {
  expect(slowCodeLines([run], 1)).toEqual([]);
  expect(slowCodeLines([run, run], 4)).toEqual([]);
});

it('says nothing if the grader took the time, even about code that clones', () => {
  const long = { totalMs: 60_000, handlerMs: { clientRequest: 20_400 } };
  expect(slowCodeLines([{ ...long, cloneMs: 0 }], 1)).toEqual([]);
  expect(slowCodeLines([{ ...long, cloneMs: 12_000 }], 1)).toEqual([]);
});
