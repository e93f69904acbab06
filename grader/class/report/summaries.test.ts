import { describe, expect, it } from 'vitest';
import type { Results } from '../../grade/formats/results.ts';
import {
  interrupted,
  perfect,
  sample,
  unloaded,
  withStubs,
  withUnjudgedLab,
} from '../../grade/formats/samples.test-helper.ts';
import { unplayable } from '../../grade/formats/test-result.ts';
import { skipIfBasisFailed } from '../../run/basis.ts';
import { failuresOf } from '../../run/report/failures.ts';
import type { StoredSubmission } from '../directory.ts';
import { stored } from '../samples.test-helper.ts';
import { failuresPage } from './failures-page.tsx';
import { manifest } from './report.test-helper.ts';
import { type OtherResults, reportHtml } from './report.tsx';
import { pointsByLab } from './statistics.ts';

const SUCCESS = /All scenarios passed|Everybody|Nobody failed|1with all points/;
const UNJUDGED = 'Lab 2G needs a Raft in TypeScript.';

const textOf = (html: string): string =>
  html.replace(/<style>.*<\/style>|<script>.*<\/script>|<[^>]*>/gs, '');
const reportOn = (all: readonly StoredSubmission[], others?: OtherResults): string =>
  textOf(reportHtml(manifest, all, others));

function pageOf(results: Results): string {
  const failures = failuresOf(results.labs.flatMap(({ scenarios }) => scenarios)).map(
    ({ scenario, result: run }) => ({ scenario, run, replay: null, recording: null }),
  );
  return failuresPage({ id: 'ada', problem: unplayable(results), labs: results.labs, failures });
}

describe.each([
  [
    'only stubs',
    withStubs(0),
    '0 of 2 scenarios passed.Not written yet: `restart` (lab 2A)Earned nothing: 2A.1 initial-electionNot judged, because 2A.1 did not passEarned nothing: 2A.2',
    'No graded submission has code that runs.',
  ],
  [
    'some stubs',
    withStubs(1),
    '1 of 3 scenarios passed.Not written yet: `restart`',
    'Among 1 submission with running code.',
  ],
  [
    'code that does not compile',
    unloaded(),
    'cannot be graded: raft.ts:1',
    'No graded submission has code that runs.',
  ],
  [
    'a lab that is not judged',
    withUnjudgedLab(UNJUDGED, { needsTypeScript: true }),
    `1 of 2 scenarios passed.Not judged: ${UNJUDGED}Earned nothing: 2G.1`,
    '1 × lab 2G needs TypeScript',
  ],
  [
    'an interrupted grading',
    interrupted(),
    '1 of 2 scenarios passed.Not judged: ',
    'some scenarios were not run',
  ],
])('a submission with %s', (_, results, onPage, inReport) => {
  it('has a page that says why it lost points', () => {
    const text = textOf(pageOf(results));
    expect(text).toContain(onPage);
    expect(text).not.toMatch(SUCCESS);
  });

  it('is no success in the report', () => {
    const text = reportOn([stored('ada', results)]);
    expect(text).toContain(inReport);
    expect(text).not.toMatch(SUCCESS);
    expect(reportOn([stored('ada', results), stored('bob', perfect())])).not.toMatch(
      /Everybody|Nobody failed/,
    );
  });
});

it('says that all passed if every verdict says so', () => {
  expect(textOf(pageOf(perfect()))).toContain('All scenarios passed.');
  expect(reportOn([stored('ada', perfect())])).toMatch(
    /Everybody passed all scenarios.*Nobody failed/s,
  );
});

it('each cell of the heat map leads to its scenario on the page of the submission', () => {
  for (const results of [sample(), withStubs(1)]) {
    const targets =
      reportHtml(manifest, [stored('ada', results)]).match(/(?<=failures\.html#)[^"]+/g) ?? [];
    expect(targets).toContain('2A.2');
    for (const id of targets) expect(pageOf(results).split(` id="${id}"`)).toHaveLength(2);
  }
});

it.each([{ ungraded: ['bob'] }, { hasGaps: true }])(
  'claims nothing about a submission that waits: %o',
  (others) => {
    const text = reportOn([stored('ada', perfect())], others);
    expect(text).toContain(
      '1 submission with running code passed all scenarios. These results cover only a part of the class.',
    );
    expect(text).toMatch(/Needs attention.*--resume.*median score/s);
    expect(text).not.toMatch(/Everybody|Nobody failed|No two/);
    expect(reportOn([], others)).not.toMatch(/Everybody|Nobody failed|No two|0 %median/);
  },
);

it('the report of a shard claims nothing about the whole class', () => {
  const shard = { index: 1, of: 4, class: 'abcdef' };
  const text = textOf(reportHtml({ ...manifest, shard }, [stored('ada', perfect())]));
  expect(text).toContain('These results cover only a part of the class.');
  expect(text).not.toMatch(/Everybody|Nobody failed/);
});

it('names the stub of a student whose other code has passed, but is not judged', () => {
  const results = withStubs(1);
  const labs = results.labs.map((lab) => {
    const scenarios = lab.scenarios.map((one) => skipIfBasisFailed(one, ['2A.1'], lab.scenarios));
    return { ...lab, earned: 0, scenarios };
  });
  const text = reportOn([stored('ada', { ...results, labs, earned: 0 })]);
  expect(text).toContain(
    '1 × no scenario was judged, because the function restart is not written yet: ada',
  );
});

it('does not say "nothing written yet" of code that no scenario has judged', () => {
  const [inGo, withFailedBasis] = [withUnjudgedLab(UNJUDGED), withStubs(0)].map((results) => {
    const labs = results.labs
      .slice(-1)
      .map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(-1) }));
    return reportOn([stored('ada', { ...results, labs, earned: 0 })]);
  });
  expect(inGo).toContain('1 × no scenario was judged: ada');
  expect(withFailedBasis).toContain('1 × no scenario was judged, because 2A.1 did not pass: ada');
  expect(`${inGo}${withFailedBasis}`).not.toContain('nothing written yet');
  expect(reportOn([stored('ada', withStubs(0))])).toContain(
    '1 × no scenario was judged, because the function restart is not written yet: ada',
  );
});

it('one failure in a large class, or one lost point, is not rounded away', () => {
  const many = Array.from({ length: 250 }, (_, at) => stored(`s${at}`, perfect()));
  const text = reportOn([...many, stored('ada', { ...sample(), points: 500, earned: 499 })]);
  expect(text).toContain('2A.1 initial-election99 %');
  expect(text).toContain('100 %25090 to under 100 %1');
});

it('computes the median of the tile and the ranges from exact points', () => {
  const all = [100, 89.6, 56.5, 0].map((earned, at) =>
    stored(`s${at}`, { ...sample(), points: 100, earned }),
  );
  expect(reportOn(all)).toContain('73.1 %median score');
  expect(reportOn(all)).toContain('90 to under 100 %075 to under 90 %1');
});

it.each([
  [100, 56.5, 78.3],
  [0.1, 27.4, 13.8],
  [0.1, 9.2, 4.7],
])('has the same median of %d and %d in its tile and its table', (one, other, median) => {
  const all = [one, other].map((earned, at) => {
    const labs = sample().labs.map((lab) => ({ ...lab, points: 100, earned }));
    return stored(`s${at}`, { ...sample(), labs: labs.slice(0, 1), points: 100, earned });
  });
  expect(reportOn(all)).toContain(`${median} %median score`);
  expect(pointsByLab(all)).toMatchObject([{ mean: median, median }]);
});

it('names each scenario that is as hard as the last one in the table', () => {
  const { labs, ...results } = sample();
  const [lab] = labs;
  const failed = lab?.scenarios.find(({ verdict }) => verdict === 'wrong');
  if (lab === undefined || failed === undefined) expect.fail('the sample has no failure');
  const scenarios = Array.from({ length: 12 }, (_, at) => ({ ...failed, id: `2A.${at + 1}` }));
  const text = reportOn([stored('ada', { ...results, labs: [{ ...lab, scenarios }] })]);
  expect(text).toContain('As hard as the last one: 2A.11, 2A.12.');
});

describe('needs attention', () => {
  const fingerprints = Uint32Array.from({ length: 60 }, (_, at) => at);
  const by = (id: string, login: string): StoredSubmission => ({
    ...stored(id, perfect()),
    people: [{ login }],
    fingerprints,
  });
  const attentionOf = (text: string) => /Needs attention(.*)\d+submissions?/s.exec(text)?.[1];

  it('for a copied pair, and for a copy of the reference', () => {
    const text = reportOn([by('ada', 'a'), { ...by('bob', 'b'), fromReference: 90 }]);
    expect(attentionOf(text)).toBe(
      '2 × code similar to that of another student: ada, bob (compare)1 × code similar to the reference or a Raft of lab 2T: bob (compare)',
    );
    expect(text).toContain('2need attention');
  });

  it('for two submissions of one student, who is not similar to himself', () => {
    const text = reportOn([by('bob-1', 'bob'), by('bob-2', 'BOB')]);
    expect(attentionOf(text)).toBe('2 × the same student has another submission: bob-1, bob-2');
    expect(text).toContain('No two students have similar code');
  });
});
