import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { gradeAll, gradeLab, gradeScenario } from '../run/points.ts';
import { scenarioOf } from '../run/scenarios.test-helper.ts';
import { resultWithoutRun, type Verdict } from '../run/verdict.ts';
import { compare, type Grading } from './compare.ts';
import type { StoredSubmission } from './directory.ts';
import { manifestOf } from './manifest.ts';

/** A class of one student, with one run. */
function gradingOf(kitHash: string, hash: string, verdict: Verdict): Grading {
  const scenario = scenarioOf(() => {});
  const run = resultWithoutRun({ scenario: scenario.id, seed: 1 }, verdict, '');
  const graded = labs.slice(0, 1).map((lab) => gradeLab(lab, [gradeScenario(scenario, [run])]));
  const results = gradeAll('ada', 1, graded, 'v20.19.0');
  const manifest = manifestOf({
    kit: { version: '1.0.0', hash: kitHash, node: 'v20.19.0' },
    seedChoice: { firstSeed: 1 },
    labs: [],
    sandbox: 'process',
    shard: null,
    regrade: null,
  });
  return { name: kitHash, manifest, all: [{ id: 'ada', hash, results } as StoredSubmission] };
}

it.each([
  ['kit', 'code', 'the same code'],
  ['kit', 'other code', 'the code has changed'],
  ['other kit', 'code', 'the same code, but the kit has changed'],
  ['other kit', 'other code', 'the kit has changed, and it found other files or other contents'],
])('a changed grade with %s and %s', (kit, code, cause) => {
  const before = gradingOf('kit', 'code', 'no progress');
  const { lines } = compare(before, gradingOf(kit, code, 'passed'));
  expect(lines).toContain(`ada: 0 of 10 → 10 of 10 points; ${cause}`);
});

it('tells a submission without a grade from one that is gone', () => {
  const graded = gradingOf('kit', 'code', 'passed');
  const waiting = { ...graded, name: 'other', all: [], ungraded: ['ada'] };
  const line = 'ada has a grade in kit, but is not graded in other.';
  expect(compare(graded, waiting).lines).toContain(line);
  expect(compare(waiting, graded).lines).toContain(line);
});

it('counts a grade as unchanged if the cap leaves it the same', () => {
  const cappedWith = (verdict: Verdict): Grading => {
    const grading = gradingOf('kit', 'code', verdict);
    const cap = { points: 0, scenario: '2A.1' };
    const all = grading.all.map((one) => {
      const graded = one.results.labs.map((lab) => ({ ...lab, earned: 0, cap }));
      return { ...one, results: gradeAll('ada', 1, graded) };
    });
    return { ...grading, all };
  };
  const { moved, lines } = compare(cappedWith('crashed'), cappedWith('passed'));
  expect([moved, lines.at(-1)]).toEqual([0, 'Unchanged grades: 1. Changed: 0.']);
});
