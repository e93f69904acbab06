/**
 * Autolab: the reports of failures, and then two lines of JSON on standard output, feedback and scores.
 *
 * Autolab reads only the last two lines as JSON (`parseFeedback` in its assessments_controller.rb). Its
 * `_semantic.html.erb` puts a hint into a table cell, where all lines run together, and the whole output into a `<pre>`
 * under "Raw Output". So a hint is one line, and the reports are plain text.
 *
 * The problems in the Autolab assessment must be named after the labs, such as `2A`.
 */
import type { LabGrade } from '../../run/points.ts';
import type { Results } from './results.ts';
import {
  type FormatContext,
  lossReport,
  type TestResult,
  testResults,
  titleOf,
} from './test-result.ts';

export function autolab(results: Results, context: FormatContext): string {
  const tests = testResults(results, context);
  const stages = results.labs.map((lab) => [
    `Lab ${lab.id}`,
    Object.fromEntries([
      ...lostPointsRow(lab),
      ...tests.filter((test) => test.lab === lab).map((test) => [titleOf(test), rowOf(test)]),
    ]),
  ]);
  const feedback = {
    _presentation: 'semantic',
    stages: results.labs.map(({ id }) => `Lab ${id}`),
    ...Object.fromEntries(stages),
  };
  const scores = Object.fromEntries(results.labs.map(({ id, earned }) => [id, earned]));
  const reports = tests
    .filter(hasReport)
    .map((test) => `${titleOf(test)}\n${indent(test.text)}\n\n`);
  return `${reports.join('')}${JSON.stringify(feedback)}\n${JSON.stringify({ scores })}\n`;
}

interface TestRow {
  readonly passed: boolean;
  readonly hint?: string;
}

function lostPointsRow(lab: LabGrade): readonly (readonly [string, TestRow])[] {
  const [heading, ...losses] = lossReport(lab);
  if (heading === undefined) return [];
  return [['Lost points', { passed: false, hint: [`${heading}.`, ...losses].join(' ') }]];
}

function rowOf(test: TestResult): TestRow {
  if (test.status === 'passed') return { passed: true };
  if (!hasReport(test)) return { passed: false, hint: test.text };
  const reason = test.reason.replace(/\s+/g, ' ');
  return { passed: false, hint: `${reason} (The report is above, under "Raw Output".)` };
}

/** True if the text of a failed test has several lines. */
function hasReport({ status, text }: TestResult): boolean {
  return status !== 'passed' && text.includes('\n');
}

function indent(text: string): string {
  return text
    .split('\n')
    .map((line) => line && `  ${line}`)
    .join('\n');
}
