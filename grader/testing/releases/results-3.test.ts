import { expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { resultsText } from '../../run/report/results.ts';
import stored from './results-3.json' with { type: 'json' };

const results = readResults(JSON.stringify(stored));

it('results of version 3 keep every field, and gain those that their sentences imply', () => {
  expect(results).toMatchObject({ ...stored, version: 6 });
  const facts = results.labs
    .flatMap(({ scenarios }) => scenarios)
    .map(({ failure, failedBasis }) => failedBasis ?? failure?.unfinished ?? null);
  expect(facts).toEqual([
    'killed',
    '2A.1',
    'killed',
    'not played',
    'not played',
    'interrupted',
    null,
  ]);
  expect(readResults(resultsText(results))).toEqual(results);
});

it.each([4, 5])('no sentence has a meaning in version %i', (version) => {
  const { labs } = readResults(JSON.stringify({ ...stored, version }));
  expect(labs.map(({ base: _, ...lab }) => lab)).toEqual(stored.labs);
});
