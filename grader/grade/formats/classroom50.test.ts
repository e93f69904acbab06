import { expect, it } from 'vitest';
import { classroom50 } from './classroom50.ts';
import { complaints, context, fields, sample } from './samples.test-helper.ts';

const string = { type: 'string', minLength: 1 };
const whole = { type: 'integer', minimum: 0 };

/** The required fields of classroom50/result/v1, which forbids unknown ones at the top. */
const schema = fields({
  schema: { const: 'classroom50/result/v1' },
  classroom: string,
  assignment: string,
  assignment_type: { enum: ['individual', 'group', 'team'] },
  owner: string,
  submission: { type: 'string', pattern: '^submit/' },
  commit: string,
  release: string,
  review: string,
  datetime: { type: 'string', pattern: '^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ$' },
  score: whole,
  'max-score': whole,
  tests: {
    type: 'array',
    items: fields({
      'test-name': string,
      passed: { type: 'boolean' },
      score: whole,
      'max-score': whole,
    }),
  },
});

it('has the published fields, and scores in tenths of a point', () => {
  const document = JSON.parse(classroom50(sample(), context));
  expect(complaints(schema, document)).toEqual([]);
  expect(document).toMatchObject({ score: 75, 'max-score': 195, owner: 'ada' });
  expect(document.tests[3]).toEqual({
    'test-name': '2A.4 quiet-followers',
    passed: true,
    score: 30,
    'max-score': 30,
  });
  expect(document.tests[5]).toMatchObject({ passed: true, score: 15 });
  expect(document.tests[1]).toMatchObject({ 'test-name': '2A.2 re-election', passed: false });
});

it.each([
  [{ OWNER: 'group-3', ASSIGNMENT_TYPE: 'team' }, 'group-3', 'team'],
  [{ USERNAME: 'ada' }, 'ada', 'individual'],
  [{ USERNAME: 'ada, bob' }, 'ada', 'group'],
])('takes the owner from %o', (named, owner, type) => {
  const unnamed = { ...context.environment, OWNER: '', ASSIGNMENT_TYPE: '', REVIEW_URL: '' };
  const environment = { ...unnamed, ...named };
  const document = JSON.parse(classroom50(sample(), { ...context, environment }));
  expect(complaints(schema, document)).toEqual([]);
  expect(document).toMatchObject({ owner, assignment_type: type, review: document.commit });
});

it('names the missing variables', () => {
  const environment = { ...context.environment, OWNER: undefined, COMMIT_URL: '' };
  expect(() => classroom50(sample(), { ...context, environment })).toThrow(
    'environment variables are missing: OWNER, COMMIT_URL',
  );
});
