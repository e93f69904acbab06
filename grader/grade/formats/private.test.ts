import { describe, expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { gradeAll, gradeLab, gradeScenario, keepsPoints, worth } from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import { NOT_PLAYED, type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import { formatsOfOne } from './index.ts';
import { redactFor } from './redact.ts';
import type { Results } from './results.ts';
import { context } from './samples.test-helper.ts';
import { interruptionText } from './test-result.ts';

const SECRET = /secret|2A\.P|4711/;
const rule = { id: 'secret-rule', sentence: 'secret sentence', paper: 'secret paper' };

/** One public scenario and two private ones. By default, the last one breaks a rule, which caps the lab. */
function results(firstSeed: number | null, end: Partial<RunResult> = { rule }): Results {
  const graded = (id: string, points: number, change: Partial<RunResult> = {}) => {
    const run = resultWithoutRun({ scenario: id, seed: 4711 }, 'passed', '');
    const about = id.includes('P')
      ? ({ name: 'secret-name', title: 'secret title', isPrivate: true } as const)
      : { name: 'open', title: 'Open' };
    return gradeScenario({ id, kind: 'safety', points, ...about }, [
      { ...run, events: 1, ...change },
    ]);
  };
  const failed = graded('2A.P2', 5, { verdict: 'wrong', text: 'secret text', ...end });
  const lab = { id: '2A', title: 'Elections', properties: [], basis: [], scenarios: [] };
  const labs = [gradeLab(lab, [graded('2A.1', 85), graded('2A.P1', 10), failed])];
  return readResults(resultsText(gradeAll('student-a', firstSeed, labs)));
}

describe.each([
  ['without a salt', 1],
  ['with a salt', null],
])('private scenarios %s', (_, firstSeed) => {
  const shown = redactFor('student', results(firstSeed));

  it('are in no format for students, who keep their points', () => {
    const documents = [
      resultsText(shown),
      ...[...formatsOfOne.values()].map((format) => format(shown, context)),
    ];
    expect(documents.filter((text) => SECRET.test(text))).toEqual([]);
    expect([shown.points, shown.earned]).toEqual([100, 70]);
  });

  it('appear on Gradescope after the due date, without a command that students cannot run', () => {
    const after = redactFor('after', results(firstSeed));
    const text = formatsOfOne.get('gradescope')?.(after, { ...context, audience: 'after' });
    const { tests, ...page } = JSON.parse(text ?? '');
    expect(JSON.stringify(page)).not.toMatch(SECRET);
    expect(tests.slice(1)).toMatchObject(Array(2).fill({ visibility: 'after_due_date' }));
    expect(tests[2].output).toMatch(/secret sentence(?!.*--scenario)/s);
  });

  it('still show that the grading was interrupted', () => {
    const stopped = results(firstSeed, {
      verdict: 'not judged',
      text: NOT_PLAYED,
      unfinished: 'interrupted',
    });
    expect(interruptionText(redactFor('student', stopped))).not.toBe('');
  });
});

it('students see the sum of the private scenarios of a lab', () => {
  const [lab] = redactFor('student', results(1)).labs;
  expect(lab?.scenarios).toMatchObject([
    { id: '2A.1' },
    { id: '2A.private', points: 15, earned: 10 },
  ]);
  expect(lab?.cap?.scenario).toBe('2A.private');
});

it.each([1, null])(
  'an unsafe private scenario without points is no habit (first seed %s)',
  (seed) => {
    const isHabit = (end: Partial<RunResult>): boolean => {
      const grade = results(seed, end);
      const labs = grade.labs.map((lab) => ({
        ...lab,
        points: 95,
        scenarios: lab.scenarios.map((one) => (one.id === '2A.P2' ? worth(0, one) : one)),
      }));
      return redactFor('student', { ...grade, labs }).labs.some((lab) =>
        lab.scenarios.some(keepsPoints),
      );
    };
    expect([isHabit({ rule }), isHabit({ rule, isExcused: true })]).toEqual([false, true]);
  },
);
