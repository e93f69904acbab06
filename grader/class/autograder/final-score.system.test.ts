import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { labs } from '../../../labs/index.ts';
import { sum } from '../../base/sum.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { gradescope } from '../../grade/formats/gradescope.ts';
import { nth, resultsWith } from '../commits/results.test-helper.ts';
import { accountsFor, POLICY } from '../gradebook/accounts.test-helper.ts';
import { scaledGrade } from '../gradebook/scale.ts';
import { readGradescope } from '../intake/gradescope.ts';
import { stored } from '../samples.test-helper.ts';
import { FinalScorer } from './final-score.ts';
import { type ScoreRules, scoreRulesOf } from './score-rules.ts';
import { readSubmissionMetadata } from './submission-metadata.ts';

const DUE = '2026-11-30 23:59 Europe/Berlin';
const MINUTE = 60_000;
const DAY = 1440;

/** Returns a time as Gradescope writes it, some minutes after the due date. */
function after(minutes: number): string {
  const pacific = Date.parse('2026-11-30T14:59:00Z') + minutes * MINUTE;
  return new Date(pacific).toISOString().replace('Z', '000-08:00');
}

interface Submission {
  readonly minutes?: number;
  readonly classMinutes?: number;
  /** The extension of each member on Gradescope, in minutes. */
  readonly users?: Readonly<Record<string, number | null>>;
  readonly total?: string;
}

function scorerOf(rules: Partial<ScoreRules>, submission: Submission = {}, ids = ['2A']) {
  const { minutes = 0, classMinutes = 0, users = { ada: null }, total = '100.0' } = submission;
  const metadata = {
    created_at: after(minutes),
    assignment: { due_date: after(classMinutes), late_due_date: null, total_points: total },
    users: Object.entries(users).map(([name, own]) => ({
      ...{ id: 1, name: `${name} Lee`, email: `${name}@example.edu` },
      ...(own !== null && { assignment: { due_date: after(own) } }),
    })),
  };
  const all = { points: null, labs: [{ id: '2A', due: DUE, isExtraCredit: false }], late: POLICY };
  const full = ids.map((id) => ({ id, points: 100, earned: 100 }));
  const parsed = readSubmissionMetadata(JSON.stringify(metadata));
  return new FinalScorer({ ...all, isCapped: false, ...rules }, parsed, full);
}

const scoreOf = (...args: Parameters<typeof scorerOf>) =>
  scorerOf(...args).scoreOf((args[2] ?? ['2A']).map((id) => ({ id, points: 100, earned: 100 })));

it("equals the gradebook's grade for Gradescope's export, for each member of a group", async () => {
  const extension = fc.constantFrom(0, 0, 2);
  const inputs = fc.record({
    passed: fc.integer({ min: 1, max: 10 }),
    minutes: fc.oneof(fc.integer({ min: -2, max: 20 }), fc.integer({ min: 0, max: 8 * DAY })),
    late: fc.record({
      graceMinutes: fc.constantFrom(0, 15),
      freeDays: fc.nat(1),
      of: fc.constantFrom('earned', 'possible'),
    }),
    members: fc.uniqueArray(
      fc.record({
        name: fc.constantFrom('ada', 'bob'),
        inCourse: extension,
        onGradescope: extension,
      }),
      { selector: ({ name }) => name, minLength: 1 },
    ),
  });
  const property = fc.property(inputs, ({ passed, minutes, late, members }) => {
    const extensions = Object.fromEntries(members.map(({ name, inCourse }) => [name, inCourse]));
    const users = Object.fromEntries(
      members.map(({ name, onGradescope }) => [name, onGradescope * DAY]),
    );
    const policy = { ...POLICY, ...late, extensions };
    const results = resultsWith('2A', 10 * passed);
    const gradesWith = (rules: Partial<ScoreRules>) => {
      const final = scorerOf({ points: 20, ...rules }, { minutes, users }).scoreOf(results.labs);
      const context = { folder: '', now: '', environment: {}, audience: 'after', final } as const;
      const document = JSON.parse(gradescope(results, context));
      const submitters = members.map(({ name }) => ({
        ':name': `${name} Lee`,
        ':email': `${name}@example.edu`,
      }));
      const fields = {
        ':submitters': submitters,
        ':created_at': after(minutes),
        ':results': document,
      };
      const { people, submitted, dues } = nth([
        ...readGradescope(stringify({ submission_1: fields })).values(),
      ]);
      const upload = { ...stored('ada', results), people, submitted, listed: dues };
      const accounts = accountsFor([[upload]], { policy, due: DUE });
      const inBook = accounts.map(({ labs: [lab] }) => scaledGrade(lab as never, 20));
      return {
        score: document.score,
        inBook,
        percents: accounts.map(({ labs: [lab] }) => lab?.percent),
      };
    };
    if (new Set(gradesWith({ late: null }).percents).size > 1) {
      expect(() => gradesWith({ late: policy })).toThrow('its members have different due dates');
    } else {
      const { score, inBook } = gradesWith({ late: policy });
      expect(inBook).toEqual(members.map(() => score));
    }
  });
  await fc.assert(property, { numRuns: 40 });
});

it('tells the student each step, and scales the tests too', () => {
  const final = scoreOf({ points: 20 }, { minutes: 3 * DAY, users: { ada: DAY }, total: '30.0' });
  expect(final.lines).toEqual([
    'Lab 2A after late days: 80 of 100 points',
    '  The due date on the platform is 2026-12-01T22:59:00Z.',
    '  Handed in 2026-12-03T22:59:00Z, 2 days late. Penalty: 10 % off for each of 2 days.',
    '  −20 points: the penalty for 2 late days.',
    'The 100 points of the labs count as 20.',
    'Your grade: 16 of 20 points',
  ]);
  const context = { folder: '', now: '', environment: {}, audience: 'after', final } as const;
  const { tests } = JSON.parse(gradescope(resultsWith('2A', 100), context));
  expect(sum(tests.map((test: { max_score: number }) => test.max_score))).toBeCloseTo(20);
});

it.each([
  [{ budgetDays: 3 }, 'the final grade comes from your instructor'],
  [{ by: 'platform' }, 'gradebook deducts for late days'],
] as const)('deducts nothing with %o', (late, reason) => {
  const { score, lines } = scoreOf({ late: { ...POLICY, ...late } }, { minutes: 9 * DAY });
  expect([score, lines]).toEqual([100, [expect.stringContaining(reason)]]);
});

it("adds extra credit, which may exceed the assignment's points", () => {
  const withExtra = ['2A', '2F'].map((id) => ({ id, due: DUE, isExtraCredit: id === '2F' }));
  const score = (isCapped: boolean) =>
    scoreOf({ points: 20, labs: withExtra, isCapped }, { total: '20.0' }, ['2A', '2F']).score;
  expect([score(false), score(true)]).toEqual([40, 20]);
});

it("takes Gradescope's due date if it is later, or the only one", () => {
  expect(scoreOf({}, { minutes: 3 * DAY, classMinutes: 2 * DAY }).score).toBe(90);
  expect(scoreOf({ labs: [] }, { minutes: DAY, classMinutes: -DAY }).score).toBe(80);
});

describe('gives no score', () => {
  it('if its maximum exceeds the points of the assignment', () => {
    expect(() => scoreOf({}, { total: '20.0' })).toThrow('add --points 20');
  });

  it('if an earlier due date on Gradescope changes the penalty', () => {
    expect(() => scoreOf({}, { classMinutes: -DAY })).toThrow(`is due ${DUE} in the course file`);
    expect(scoreOf({}, { minutes: -DAY, classMinutes: -DAY }).score).toBe(100);
  });

  it.each(['', '{}', '{ "created_at": "soon", "assignment": {} }'])(
    'with the metadata %o, if it must deduct',
    (text) => {
      const rules = { points: null, labs: [], late: POLICY, isCapped: false };
      expect(() => new FinalScorer(rules, readSubmissionMetadata(text), [])).toThrow(
        'submission_metadata.json',
      );
      expect(new FinalScorer({ ...rules, late: null }, null, []).scoreOf([]).lines).toEqual([]);
    },
  );
});

it('has only the extensions that it can apply, because they name students', () => {
  const rulesWith = (more: string) => {
    const late = `late: { percentPerDay: 10, ${more} extensions: { ada: 1, bob: { 2A: 2 }, cy: { 2B: 3 } } }`;
    return scoreRulesOf(
      parseCourse(`version: 5\nlabs: { 2A: {}, 2B: {} }\n${late}`, '', labs),
      ['2A'],
      20,
    );
  };
  expect(rulesWith('').late?.extensions).toEqual({ ada: 1, bob: { '2A': 2 } });
  expect(rulesWith('budgetDays: 3,').late).not.toHaveProperty('extensions');
});
