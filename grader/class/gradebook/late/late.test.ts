import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sample } from '../../../grade/formats/samples.test-helper.ts';
import { ClassError } from '../../class-error.ts';
import type { StoredSubmission } from '../../directory.ts';
import { stored } from '../../samples.test-helper.ts';
import { accountsFor, POLICY } from '../accounts.test-helper.ts';
import { Facts } from '../facts.ts';
import { writeFeedback } from '../feedback.ts';
import {
  daysLate,
  type LatePolicy,
  percentKept,
  pointsKept,
  readPolicy as readPolicyFile,
} from './late-policy.ts';

const written = { version: 1, graceMinutes: 15, freeDays: 1, percentPerDay: 10, daysMax: 5 };
const policy: LatePolicy = { ...POLICY, ...written };
const readPolicy = (text: string) => readPolicyFile(text, 'policy.json', ['2A', '2B']);
const HOUR = 3_600_000;

describe('a late policy', () => {
  it.each([
    [-HOUR, 0, 100],
    [0, 0, 100],
    [HOUR / 4, 0, 100],
    [HOUR / 4 + 1, 1, 100],
    [24 * HOUR, 1, 100],
    [24 * HOUR + 1, 2, 90],
    [5 * 24 * HOUR, 5, 60],
    [5 * 24 * HOUR + 1, 6, 0],
  ])('counts %s ms as %s days, and keeps %s %% of the points', (ms, days, percent) => {
    expect(daysLate(policy, ms)).toBe(days);
    expect(percentKept(policy, days)).toBe(percent);
  });

  it('never gives more points to a later submission, and never more than it earned', async () => {
    const tenths = fc.integer({ min: 0, max: 5_000 });
    const late = fc.integer({ min: -HOUR, max: 200 * HOUR });
    await fc.assert(
      fc.property(tenths, late, late, (earned, one, other) => {
        const kept = (ms: number): number =>
          pointsKept(earned / 10, percentKept(policy, daysLate(policy, ms)));
        expect(kept(Math.min(one, other))).toBeGreaterThanOrEqual(kept(Math.max(one, other)));
        expect(kept(one)).toBeLessThanOrEqual(earned / 10);
        expect(kept(-1)).toBe(earned / 10);
      }),
    );
  });

  it('can begin with a byte order mark', () => {
    expect(readPolicy(`\uFEFF${JSON.stringify(written)}`)).toEqual(policy);
  });

  it.each([
    [{ extensions: { ada: { '2a': 3 } } }, '"2a" is not a lab'],
    [{ due: { 'Lab 2A': '' } }, '"Lab 2A" is not a lab'],
    [{ extension: {} }, '"extension" is unknown'],
  ])('is refused with the misspelled name in %j', (change, says) => {
    expect(() => readPolicy(JSON.stringify({ ...written, ...change }))).toThrow(says);
  });

  it('is read from valid JSON only', () => {
    expect(readPolicy(JSON.stringify(written))).toEqual(policy);
    const wrong = ['{', '{}', JSON.stringify({ ...written, percentPerDay: 101 })];
    for (const text of wrong) expect(() => readPolicy(text)).toThrow(ClassError);
  });
});

describe('late days', () => {
  const due = '2026-11-30T23:59:00+01:00';
  const students = [stored('ada', sample()), stored('bob', sample())];
  /** One upload of each student, which is graded for each lab by itself. */
  const allAt = (submitted: string, all = students) =>
    [0, 1].map((at) =>
      all.map((one) => {
        const results = { ...one.results, labs: one.results.labs.slice(at, at + 1) };
        return { ...one, submitted, results };
      }),
    );

  /** Applies a policy to two students with the same submission time. Returns days and percent of each lab. */
  function apply(
    submitted: string,
    change: Partial<LatePolicy> = {},
    all: StoredSubmission[] = students,
  ): readonly string[] {
    return accountsFor(allAt(submitted, all), { policy: { ...policy, ...change }, due }).map(
      ({ id, labs }) => [id, ...labs.map(({ days, percent }) => `${days}:${percent}`)].join(' '),
    );
  }

  it('count from the due date of each lab', () => {
    expect(apply('2026-12-02T22:00:00Z')).toEqual(['ada 2:90 2:90', 'bob 2:90 2:90']);
    const dates = { due: { '2B': '2026-12-02T12:00:00Z' } };
    expect(apply('2026-12-02T22:00:00Z', dates)).toEqual(['ada 2:90 1:100', 'bob 2:90 1:100']);
  });

  it('are fewer with an extension', () => {
    const extensions = { ada: 1, bob: { '2B': 2 } };
    expect(apply('2026-12-02T22:00:00Z', { extensions })).toEqual([
      'ada 1:100 1:100',
      'bob 2:90 0:100',
    ]);
    expect(() => apply(due, { extensions: { eva: 1 } })).toThrow(
      'policy.json: "eva" matches no student',
    );
  });

  it('of one upload are taken once from the budget', () => {
    const change = { freeDays: 0, budgetDays: 3, due: { '2A': '2026-12-01T12:00:00Z' } };
    expect(apply('2026-12-02T22:00:00Z', change)[0]).toBe('ada 2:100 2:100');
    const labs = sample().labs.map((lab, at) => (at === 0 ? { ...lab, earned: 0 } : lab));
    const empty = stored('eve', { ...sample(), labs });
    // A lab without points uses nothing of the budget.
    expect(apply('2026-12-02T22:00:00Z', { freeDays: 0, budgetDays: 2 }, [empty])).toEqual([
      'eve 2:80 2:100',
    ]);
  });

  it('are explained to late students only', async () => {
    const feedbackAt = async (submitted: string): Promise<string> => {
      const [ada = expect.fail('no account')] = accountsFor(allAt(submitted), { policy, due });
      const sources = { directories: [], audience: 'staff', cellsOf: () => [] } as const;
      return (await writeFeedback(ada, ['2A', '2B'], sources))?.text ?? '';
    };
    const late = await feedbackAt('2026-12-02T22:00:00Z');
    expect(late).toContain(': 5.4 of 18 points, 2 days late\n');
    expect(late).toContain('  −0.6 points: the penalty for 2 late days.\n');
    expect(late).toMatch(/\nYour grade: 6\.7 of 19\.5 points\n$/);
    expect(await feedbackAt('2026-11-30T22:00:00Z')).not.toMatch(/\blate\b/);
  });

  it('need a time, unless the platform says that a submission is on time', () => {
    expect(accountsFor([students], { policy, due })[0]?.labs[0]?.points).toMatchObject({
      cause: 'The time of the upload is unknown.',
    });
    const dated = [
      { ...stored('ada', sample()), isLate: false },
      { ...stored('bob', sample()), submitted: '2026-12-01T01:00:00' },
    ];
    expect(accountsFor([dated], { policy, due }).map(({ labs }) => labs[0]?.days)).toEqual([0, 1]);
    expect(() => accountsFor([dated], { policy, due: null })).toThrow('lab 2A has no due date');
  });
});

describe('the days after a due date', () => {
  const students = [[stored('ada', { ...sample(), labs: sample().labs.slice(0, 1) })]];

  function linesAbout(due: string): readonly string[] {
    const facts = new Facts();
    accountsFor(students, { due, facts });
    return facts.lines();
  }

  function count(due: string, submitted: string, change: Partial<LatePolicy> = {}) {
    const times = { 'times.csv': `ada,${submitted}` };
    return accountsFor(students, { policy: { ...policy, ...change }, due, times })[0]?.labs[0]
      ?.days;
  }

  it.each([
    ['2026-10-24 23:59 Europe/Berlin', '2026-10-25T23:30:00+01:00', 1],
    ['2026-10-24 23:59 Europe/Berlin', '2026-10-25 23:59', 1],
    ['2026-10-24 23:59 Europe/Berlin', '2026-10-25T23:00:00Z', 2],
    ['2026-03-28 23:59 Europe/Berlin', '2026-03-30 00:30', 2],
    ['2026-03-29 01:59 Europe/Berlin', '2026-03-29 03:10', 0],
    ['2026-10-24 02:30 Europe/Berlin', '2026-10-25T02:20:00+01:00', 1],
    ['2026-10-31 23:59 America/New_York', '2026-11-02T04:30Z', 1],
    ['2026-04-04 12:00 Australia/Lord_Howe', '2026-04-05 12:00', 1],
    ['2026-11-30 23:59 Europe/London', '2026-12-01T00:15Z', 1],
  ])('are calendar days after %s: %s', (due, submitted, days) => {
    expect(count(due, submitted)).toBe(days);
  });

  it.each([
    ['23:59', '2026-11-30 23:59:30', 0],
    ['23:59', '2026-12-01 23:59:01', 1],
    ['23:59', '2026-12-01 00:00:00', 1],
    ['23:59:20', '2026-11-30 23:59:30', 1],
  ])('include the whole minute, unless the due date %s has seconds: %s', (due, submitted, days) => {
    expect(count(`2026-11-30 ${due} Europe/Berlin`, submitted, { graceMinutes: 0 })).toBe(days);
  });

  it('are calendar days in an extension', () => {
    const extensions = { ada: 2 };
    const due = '2026-10-24 23:59 Europe/Berlin';
    expect(count(due, '2026-10-26T23:59+01:00', { extensions })).toBe(0);
  });

  it('count a change of the clocks for the student, also without a named zone', () => {
    const due = '2026-10-24T23:59:00+02:00';
    expect(count(due, '2026-10-25T23:30:00+01:00')).toBe(1);
    expect(count(due, '2026-10-26T00:30:00+01:00')).toBe(2);
    expect(count(due, '2026-10-25T22:30:00Z')).toBe(2);
    expect(count('2026-03-28T23:59:00+01:00', '2026-03-30T00:30:00+02:00')).toBe(1);
  });

  it('count a missing time of day for the student, and need that of the due date', () => {
    const noon = '2026-11-30T12:00:00+01:00';
    expect([count(noon, '2026-11-30'), count(noon, '2026-12-01')]).toEqual([0, 1]);
    expect(() => count('2026-11-30 Asia/Tokyo', noon)).toThrow('has no time of day');
  });

  it('are refused for a time far outside the course', () => {
    const due = '2026-11-30T23:59Z';
    expect(() => count(due, '1899-12-31 22:15')).toThrow('days before the due date');
    expect(() => count(due, '2025-12-02 22:15')).toThrow('"2025-12-02 22:15" is 363 days before');
    expect(() => count(due, '2027-11-30 22:15')).toThrow('is 365 days after');
    expect(count(due, '2027-11-30 22:15', { extensions: { ada: 364 } })).toBe(1);
  });

  it('begin at an offset that a line names', () => {
    expect(linesAbout('2025-12-01 23:59 America/Vancouver')).toEqual([
      expect.stringContaining('2A is due 2025-12-01 23:59 America/Vancouver, at the offset -08:00'),
    ]);
  });

  it('need a due date that occurs once', () => {
    expect(() => count('2026-10-25 02:30 Europe/Berlin', '2026-10-25')).toThrow('occurs twice');
  });
});
