import { expect, it } from 'vitest';
import { ctrf } from './ctrf.ts';
import { complaints, context, fields, perfect, REPLAY, sample } from './samples.test-helper.ts';

const string = { type: 'string' };
const text = { type: 'string', minLength: 1 };
const whole = { type: 'integer' };
const extra = { type: 'object' };

/** The part of the CTRF schema that we use. */
const schema = fields({
  reportFormat: { const: 'CTRF' },
  specVersion: { type: 'string', pattern: '^[0-9]+\\.[0-9]+\\.[0-9]+$' },
  timestamp: string,
  generatedBy: string,
  results: fields({
    tool: fields({ name: text }),
    summary: fields({
      tests: whole,
      passed: whole,
      failed: whole,
      skipped: whole,
      pending: whole,
      other: whole,
      suites: whole,
      start: whole,
      stop: whole,
      extra,
    }),
    tests: {
      type: 'array',
      items: fields(
        {
          name: text,
          status: { enum: ['passed', 'failed', 'skipped', 'pending', 'other'] },
          duration: whole,
          suite: { type: 'array', minItems: 1, items: string },
          message: string,
          trace: string,
          rawStatus: string,
          tags: { type: 'array', items: string },
          extra,
        },
        ['message', 'trace'],
      ),
    },
  }),
});

it('has the published fields', () => {
  for (const results of [sample(), perfect()]) {
    expect(complaints(schema, JSON.parse(ctrf(results, context)))).toEqual([]);
  }
});

it('counts passed, failed and skipped tests', () => {
  const { summary, tests } = JSON.parse(ctrf(sample(), context)).results;
  const start = Date.parse(context.now);
  expect(summary).toMatchObject({ tests: 7, passed: 3, failed: 3, skipped: 1, suites: 2, start });
  expect(tests[1]).toMatchObject({ status: 'skipped', rawStatus: 'not judged' });
  expect(tests[2].extra).toEqual({
    points: 4,
    score: 2,
    seed: 2,
    replay: REPLAY,
    rule: 'one-vote',
    paper: '§5.2',
  });
});
