/**
 * GitHub Classroom: the `result` output of a grading step, for version 1 of its reporter.
 *
 * The output is one line of base64. The reporter adds up the scores of the tests.
 */
import { earnedBy, type LabGrade } from '../../run/points.ts';
import { capText } from '../../run/report/failure-text.ts';
import { conversionsNote } from '../../run/report/terminal.ts';
import type { Results } from './results.ts';
import { type FormatContext, testResults, titleOf, unplayable } from './test-result.ts';

export function githubClassroom(results: Results, context: FormatContext): string {
  const tests = testResults(results, context);
  const complete = tests.every(({ status }) => status === 'passed');
  const stopped = unplayable(results) !== null;
  const document = {
    version: 1,
    status: stopped ? 'error' : complete ? 'pass' : 'fail',
    max_score: results.points,
    tests: [
      ...tests.map((test) => ({
        name: titleOf(test),
        status: stopped ? 'error' : test.status === 'passed' ? 'pass' : 'fail',
        score: test.scenario.earned,
        message: test.text,
        test_code: test.replay ?? '',
        ...NOWHERE,
      })),
      ...results.labs.flatMap(capOf),
      ...results.labs.flatMap(noteOf),
    ],
  };
  return `${base64(JSON.stringify(document))}\n`;
}

/** A test with a negative score for a lab with a cap or a deduction, so that the sum is right. */
function capOf(lab: LabGrade): readonly object[] {
  const message = capText(lab);
  if (message === '') return [];
  const score = Math.round(10 * (lab.earned - earnedBy(lab.scenarios))) / 10;
  return [{ name: `Lab ${lab.id}`, status: 'fail', score, message, test_code: '', ...NOWHERE }];
}

/** A test without points for the note on older conversions. The reporter prints no `message` of a passed test. */
function noteOf({ id, scenarios }: LabGrade): readonly object[] {
  const message = conversionsNote(scenarios).join('\n');
  if (message === '') return [];
  return [
    { name: `Lab ${id}: note`, status: 'pass', score: 0, message, test_code: message, ...NOWHERE },
  ];
}

/** The reporter needs these fields, and does not show them. */
const NOWHERE = { filename: 'raft.ts', line_no: 0, duration: 0 } as const;

function base64(text: string): string {
  const bytes = new TextEncoder().encode(text);
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}
