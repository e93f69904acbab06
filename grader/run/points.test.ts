import { describe, expect, it } from 'vitest';
import type { Lab } from './lab.ts';
import {
  capped,
  cappedAt,
  gradeAll,
  gradeLab,
  gradeScenario,
  type ScenarioGrade,
  skipIfBasisFailed,
  worth,
} from './points.ts';
import { propertyOf, scenarioOf } from './scenarios.test-helper.ts';
import { type RunResult, resultWithoutRun, type Verdict } from './verdict.ts';

const rule = { id: 'sample-rule', sentence: 'A sample rule holds.', paper: '§0' };
const property = propertyOf(() => null);

function run(seed: number, verdict: Verdict, change: Partial<RunResult> = {}): RunResult {
  const broken = verdict === 'wrong' ? { rule } : {};
  return { ...resultWithoutRun({ scenario: '0X.1', seed }, verdict, ''), ...broken, ...change };
}

/** Some passed runs, followed by some with another verdict. */
function runs(passed: number, failed: number, verdict: Verdict = 'no progress'): RunResult[] {
  return Array.from({ length: passed + failed }, (_, at) =>
    run(at + 1, at < passed ? 'passed' : verdict),
  );
}

function graded(
  change: Parameters<typeof scenarioOf>[1],
  results: readonly RunResult[],
): ScenarioGrade {
  return gradeScenario(
    scenarioOf(() => {}, change),
    results,
  );
}

describe('a scenario earns points in proportion to its passed seeds, rounded down to a tenth', () => {
  it.each([
    [5, 8, 8, 5],
    [5, 0, 8, 0],
    [4, 7, 8, 3.5],
    [2, 1, 3, 0.6],
    [2, 2, 3, 1.3],
    [3, 199, 200, 2.9],
    [1, 9, 10, 0.9],
    [1, 1, 11, 0],
    [0, 3, 3, 0],
  ])('%f points, %i of %i seeds: %f', (points, passed, of, earned) => {
    const grade = graded({ points }, runs(passed, of - passed));
    expect(grade).toMatchObject({ points, passed, seeds: of, earned });
  });

  it('so all points mean that every seed passed', () => {
    for (let of = 1; of <= 300; of += 1) {
      expect(graded({ points: 5 }, runs(of - 1, 1)).earned).toBeLessThan(5);
      expect(graded({ points: 5 }, runs(of, 0)).earned).toBe(5);
    }
  });
});

describe('the grade of a scenario has', () => {
  it('the first failure, the first broken rule and all failed seeds', () => {
    const results = [run(7, 'passed'), run(8, 'no progress'), run(9, 'wrong'), run(10, 'wrong')];
    const grade = graded({}, results);
    expect(grade).toMatchObject({ verdict: 'no progress', failedSeeds: [8, 9, 10] });
    expect(grade.failure).toBe(results[1]);
    expect(grade.violation).toBe(results[2]);
  });

  it('only means if all runs passed', () => {
    const results = [
      run(1, 'passed', { virtualMs: 100, messages: 10, elections: 1 }),
      run(2, 'passed', { virtualMs: 200, messages: 11, elections: 1 }),
      run(3, 'passed', { virtualMs: 250, messages: 11, elections: 2 }),
    ];
    expect(graded({}, results)).toMatchObject({
      verdict: 'passed',
      failure: null,
      violation: null,
      failedSeeds: [],
      virtualMs: 183.3,
      messages: 10.7,
      elections: 1.3,
    });
  });

  it('the verdict of all runs if one is nondeterministic', () => {
    const results = [run(1, 'passed'), run(2, 'nondeterministic'), run(3, 'wrong')];
    const grade = graded({ points: 5 }, results);
    expect(grade).toMatchObject({
      verdict: 'nondeterministic',
      earned: 0,
      passed: 0,
      failedSeeds: [1, 2, 3],
      failure: { seed: 2 },
      violation: null,
    });
  });
});

function labWith(...scenarios: readonly ScenarioGrade[]) {
  const lab: Lab = { id: '2A', title: 'Sample', basis: [], properties: [property], scenarios: [] };
  return gradeLab(lab, scenarios);
}

describe('a lab', () => {
  it('adds tenths without rounding errors', () => {
    const tenth = graded({ points: 1 }, runs(1, 9));
    const fifth = graded({ points: 1 }, runs(2, 8));
    expect(labWith(tenth, fifth)).toMatchObject({ points: 2, earned: 0.3, cap: null });
  });

  const right = graded({ id: '0X.1', points: 90 }, runs(1, 0));

  it('is capped if a safety scenario breaks a rule', () => {
    const wrong = graded({ id: '0X.3', kind: 'safety', points: 10 }, runs(1, 1, 'wrong'));
    const lab = labWith(right, wrong);
    expect(lab).toMatchObject({ points: 100, earned: 70, cap: { points: 70, scenario: '0X.3' } });
    expect(capped(lab, 80)).toMatchObject({ earned: 80, cap: { points: 80, scenario: '0X.3' } });
    expect(cappedAt(100, gradeAll('alice', 1, [lab, lab])).earned).toBe(190);
  });

  it('is capped if any scenario breaks a property, but not for a rule of another scenario', () => {
    const wrong = (broken: typeof rule) =>
      graded({ id: '0X.3', kind: 'liveness', points: 10 }, [run(1, 'wrong', { rule: broken })]);
    expect(labWith(right, wrong(rule))).toMatchObject({ earned: 70, cap: { scenario: '0X.3' } });
    const other = { ...rule, id: 'rule-of-the-scenario' };
    expect(labWith(right, wrong(other))).toMatchObject({ earned: 90, cap: null });
  });

  it('is not capped for a harmless rule, unless another seed breaks a safety rule', () => {
    const harmless = run(1, 'wrong', { rule: { ...rule, id: 'leader-hint' } });
    const labOf = (...results: readonly RunResult[]) =>
      labWith(right, graded({ id: '0X.3', kind: 'safety', points: 10 }, results));
    expect(labOf(harmless)).toMatchObject({ earned: 90, cap: null });
    expect(labOf(harmless, run(2, 'wrong', { rule }))).toMatchObject({ earned: 70 });
  });

  it('keeps fewer points than the cap, and has none for missing progress', () => {
    const some = graded({ points: 60 }, runs(1, 0));
    const wrong = graded({ id: '0X.3', kind: 'safety', points: 40 }, runs(0, 1, 'wrong'));
    expect(labWith(some, wrong)).toMatchObject({ earned: 60, cap: { points: 70 } });
    const stuck = graded({ kind: 'safety', points: 10 }, runs(0, 1));
    expect(labWith(right, stuck)).toMatchObject({ earned: 90, cap: null });
  });
});

it('the grade has the sum of all labs, the submission and the seeds', () => {
  const lab = labWith(graded({ points: 1 }, runs(1, 9)));
  expect(gradeAll('alice', 5, [lab, lab, lab])).toEqual({
    version: 9,
    node: null,
    submission: 'alice',
    firstSeed: 5,
    points: 3,
    earned: 0.3,
    labs: [lab, lab, lab],
  });
});

describe('a scenario whose basic scenario failed', () => {
  const failed = graded({ id: '0X.1', name: 'elects' }, runs(0, 2));
  const stuck = graded({ id: '0X.2' }, runs(0, 2));

  const wrong = graded({ id: '0X.1', name: 'elects' }, runs(0, 2, 'wrong'));
  const stub = graded({ id: '0X.1', name: 'elects' }, runs(0, 2, 'not written yet'));

  it.each([
    ['got nowhere either', stuck, failed],
    [
      'passed: who elects nobody has done nothing wrong',
      graded({ id: '0X.2' }, runs(2, 0)),
      failed,
    ],
    ['passed some seeds', graded({ id: '0X.2' }, runs(1, 1)), failed],
    ['got nowhere where the basis broke a rule', stuck, wrong],
    ['passed where the basis is a stub', graded({ id: '0X.2' }, runs(2, 0)), stub],
  ])('is not judged when it %s', (_, before, earlier) => {
    const grade = skipIfBasisFailed(before, ['0X.1'], [earlier]);
    expect(grade).toMatchObject({
      passed: before.passed,
      verdict: 'not judged',
      earned: 0,
      failure: { verdict: 'not judged', text: 'not judged, because 0X.1 elects failed' },
    });
  });

  const cases: readonly (readonly [string, ScenarioGrade, ScenarioGrade])[] = [
    ['one that passed, where the basis broke a rule', graded({}, runs(2, 0)), wrong],
    ['one that broke a rule', graded({}, runs(0, 2, 'wrong')), failed],
    ['a stub', graded({}, runs(0, 2, 'not written yet')), failed],
    ['one that builds on something else', stuck, graded({ id: '0X.9' }, runs(0, 2))],
    ['one whose basis passed some seeds', stuck, graded({ id: '0X.1' }, runs(1, 1))],
  ];
  it.each(cases)('keeps its grade: %s', (_, grade, earlier) => {
    expect(skipIfBasisFailed(grade, ['0X.1'], [earlier])).toBe(grade);
  });
});

it('remembers a killed run behind an earlier failure', () => {
  const about = { id: '2A.1', name: 'a', title: '', kind: 'safety', points: 1 } as const;
  const stall = run(1, 'no progress', { events: 9 });
  expect(gradeScenario(about, [stall]).isCutShort).toBe(undefined);
  expect(
    gradeScenario(about, [stall, run(2, 'crashed', { events: 0, unfinished: 'killed' })])
      .isCutShort,
  ).toBe(true);
});

describe('a harmless rule', () => {
  const habit = (seed: number, ...harmless: string[]) =>
    run(seed, 'wrong', { rule: { ...rule, caps: false }, harmless, isExcused: true });
  const ofRules = (...ids: string[]) =>
    graded({ points: 50 }, [habit(1, ...ids), habit(2, ...ids)]);

  it('is charged once, however many runs break it', () => {
    expect(labWith(ofRules('a'), ofRules('a'))).toMatchObject({ earned: 98, deduction: 2 });
    expect(labWith(ofRules('a'), ofRules('a', 'b')).earned).toBe(96);
  });

  it('costs at most 20 points together with all others, and no more than the lab has earned', () => {
    expect(labWith(ofRules(...'abcdefghijkl'), ofRules('a')).earned).toBe(80);
    expect(labWith(graded({ points: 1 }, [habit(1, 'a')])).earned).toBe(0);
  });

  it('hides no stall, and the report shows the stall', () => {
    const grade = graded({ points: 4 }, [
      habit(1, 'a'),
      run(2, 'no progress', { harmless: ['b'] }),
    ]);
    expect(grade).toMatchObject({
      earned: 2,
      verdict: 'no progress',
      violation: null,
      harmless: ['a', 'b'],
    });
  });

  it('costs nothing in a scenario without points', () => {
    expect(labWith(worth(0, ofRules('a')), graded({ points: 5 }, runs(1, 0))).earned).toBe(5);
  });

  it.each([
    ['a harmless rule', run(1, 'no progress', { harmless: ['a'] })],
    ['a safety rule', run(1, 'wrong', { isStalled: true })],
  ])('or any other lifts no "not judged": %s in the basic scenario', (_, stalled) => {
    const basis = graded({ id: '0X.1' }, [stalled]);
    for (const results of [runs(2, 0), runs(1, 1, 'wrong'), [habit(1, 'a')]]) {
      const grade = skipIfBasisFailed(
        graded({ id: '0X.2', points: 4 }, results),
        ['0X.1'],
        [basis],
      );
      expect([grade.earned, worth(8, grade).earned]).toEqual([0, 0]);
    }
  });
});
