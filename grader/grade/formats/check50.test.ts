import { expect, it } from 'vitest';
import { check50 } from './check50.ts';
import { complaints, context, fields, perfect, REPLAY, sample } from './samples.test-helper.ts';

const string = { type: 'string' };
const stringOrNull = { anyOf: [string, { type: 'null' }] };

/** The fields of check50's JSON specification. */
const schema = fields({
  slug: string,
  version: string,
  results: {
    type: 'array',
    items: fields({
      name: string,
      description: string,
      passed: { enum: [true, false, null] },
      log: { type: 'array', items: string },
      cause: { anyOf: [{ type: 'null' }, fields({ rationale: string, help: stringOrNull })] },
      data: { type: 'object' },
      dependency: stringOrNull,
    }),
  },
});

it('has the published fields', () => {
  for (const results of [sample(), perfect()]) {
    expect(complaints(schema, JSON.parse(check50(results, context)))).toEqual([]);
  }
});

it('skips scenarios that were not judged, and names their dependency', () => {
  const { results } = JSON.parse(check50(sample(), context));
  expect(results.map(({ passed }: { passed: boolean | null }) => passed)).toEqual([
    false,
    null,
    false,
    true,
    true,
    true,
    false,
  ]);
  expect(results[1]).toMatchObject({
    dependency: '2A.1 initial-election',
    cause: { rationale: 'not judged, because 2A.1 initial-election failed', help: null },
  });
});

it('has separate fields for the error and for help', () => {
  const { results } = JSON.parse(check50(sample(), context));
  expect(results[2].cause).toEqual({
    rationale: 'wrong: one-vote (§5.2): what was seen',
    help: `A server votes once in a term. (§5.2) Run it again: ${REPLAY}`,
  });
  expect(results[4].cause).toBe(null);
});
