import { expect, it } from 'vitest';
import { prairielearn } from './prairielearn.ts';
import {
  complaints,
  context,
  fields,
  LOSS_REPORT,
  perfect,
  REPLAY,
  sample,
  unloaded,
} from './samples.test-helper.ts';

const string = { type: 'string' };
const number = { type: 'number', minimum: 0 };

/** The fields that PrairieLearn documents for external graders. */
const schema = fields(
  {
    gradable: { type: 'boolean' },
    score: { type: 'number', minimum: 0, maximum: 1 },
    format_errors: { type: 'array', items: string },
    message: string,
    output: string,
    tests: {
      type: 'array',
      items: fields({
        name: string,
        description: string,
        // `pl-external-grader-results` adds these up, whatever their sign.
        points: { type: 'number' },
        max_points: number,
        message: string,
        output: string,
      }),
    },
  },
  ['format_errors', 'message', 'output', 'tests'],
);

it('has the published fields', () => {
  for (const results of [sample(), perfect(), unloaded()]) {
    expect(complaints(schema, JSON.parse(prairielearn(results, context)))).toEqual([]);
  }
});

it('has a score from 0 to 1, and points for each scenario', () => {
  const document = JSON.parse(prairielearn(sample(), context));
  expect(document.score).toBeCloseTo(7.5 / 19.5);
  expect(document.message).toBe(`7.5 of 19.5 points\n${LOSS_REPORT}`);
  expect(document.tests[2].output).toContain(REPLAY);
  expect(document.tests[3]).toMatchObject({ points: 3, max_points: 3 });
  expect(document.tests[1].message).toBe('not judged, because 2A.1 initial-election failed');
  expect(JSON.parse(prairielearn(perfect(), context)).score).toBe(1);
});

it('marks a submission that cannot be loaded as not gradable', () => {
  expect(JSON.parse(prairielearn(unloaded('a syntax error'), context))).toEqual({
    gradable: false,
    score: 0,
    format_errors: ['a syntax error'],
  });
});

it('stays below 1 MB with texts of any length', () => {
  const document = prairielearn(sample({ text: '🙂'.repeat(1_000_000) }), context);
  expect(document.length).toBeLessThan(100_000);
});
