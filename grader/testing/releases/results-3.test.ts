import { describe, expect, it } from 'vitest';
import { HARMLESS } from '../../checkers/harmless.ts';
import { readResults } from '../../class/formats/read-results.ts';
import type { Audience } from '../../grade/formats/audience.ts';
import { redactFor } from '../../grade/formats/redact.ts';
import { resultsText } from '../../run/report/results.ts';
import { noteLines } from '../../run/report/stored-note.ts';
import stored from './results-3.json' with { type: 'json' };

const results = readResults(JSON.stringify(stored));

it('results of version 3 keep every field, and gain those that their sentences imply', () => {
  expect(results).toMatchObject({ ...stored, version: 9 });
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

it.each([4, 5, 6])('no sentence has a meaning in version %i', (version) => {
  const { labs } = readResults(JSON.stringify({ ...stored, version }));
  // Version 8 has read the errors of code that cannot be loaded.
  const without = (name: string, value: unknown) =>
    ['base', 'problems'].includes(name) ? undefined : value;
  expect(JSON.parse(JSON.stringify(labs, without))).toEqual(stored.labs);
});

describe('the field as070 of version 6', () => {
  const as070 = { seed: 700_000_042, text: 'a reply is impossible', isUnsafe: true };
  const [lab] = results.labs.map(({ scenarios, ...rest }) => ({
    ...rest,
    scenarios: scenarios.map((one) => ({
      ...one,
      as070,
      failure: one.failure && { ...one.failure, as070 },
    })),
  }));
  const hidden = { ...results, version: 6, firstSeed: null, labs: [lab] };
  const noted = readResults(JSON.stringify(hidden));
  const shownTo = (audience: Audience) => JSON.stringify(redactFor(audience, noted));

  it('becomes a note, which the staff see', () => {
    expect(noteLines(noted.labs.flatMap(({ scenarios }) => scenarios))).toEqual([
      expect.stringMatching(/^Note: 2A.1 ran with .* is unsafe: a reply is impossible\. .* run:$/),
      'npx raft-lab debug 2A.1 --seed 700000042',
    ]);
    expect(readResults(resultsText(noted))).toEqual(noted);
  });

  it('keeps its hidden seed from students', () => {
    expect(shownTo('staff')).toContain('700000042');
    expect(shownTo('student')).not.toContain('700000042');
    expect(shownTo('after')).not.toMatch(/as070/);
  });
});

it.each([
  [{ version: 2, labs: 5 }, '/labs must be array'],
  [{ version: 1, labs: [{ ...stored.labs[0], forfeit: 3 }] }, '/labs/0/forfeit must be object'],
  [{ version: 7 }, "/labs/0 must have required property 'base'"],
])('damaged results are refused: %#', (change, cause) => {
  expect(() => readResults(JSON.stringify({ ...stored, ...change }))).toThrow(cause);
});

it.each([
  ['not written yet', '`takeSnapshot` (lab 2D)', { stub: 'takeSnapshot' }],
  ['not written yet', 'kv.ts', { file: 'kv.ts' }],
  ['not judged', 'Lab 2H needs a Raft in TypeScript. It does not', { needsTypeScript: true }],
  ['wrong', 'in the Raft, not in the service: two leaders', { isInRaft: true }],
  ['crashed', 'Specify.tla, line 2: no', { problems: [{ file: 'Specify.tla', line: 2 }] }],
  ['wrong', 'of liveness', { rule: { isLiveness: true } }],
])('a run of version 7 gains the facts of its sentence: %s, %s', (verdict, text, facts) => {
  const [lab] = results.labs;
  const [scenario] = lab?.scenarios ?? [];
  const rule = { id: 'a', sentence: '', paper: '', caps: false, reason: HARMLESS.unsettles.reason };
  const failure = {
    ...scenario?.failure,
    verdict,
    text,
    rule,
    server: null,
    unfinished: undefined,
  };
  const labs = [{ ...lab, scenarios: [{ ...scenario, failure }] }];
  const upgraded = readResults(JSON.stringify({ ...results, version: 7, labs }));
  expect(upgraded.labs[0]?.scenarios[0]?.failure).toMatchObject(facts);
});
