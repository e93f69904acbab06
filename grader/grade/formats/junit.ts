/**
 * JUnit XML, which most CI services read. It follows junit-10.xsd, the schema of Jenkins. Each lab is a suite.
 *
 * The schema allows `properties` only in a suite, so a scenario's facts are there, with names such as `2A.3.score`.
 * Times are virtual, because the results contain no wall-clock times.
 */
import type { LabGrade } from '../../run/points.ts';
import { lossLines } from '../../run/report/losses.ts';
import type { Results } from './results.ts';
import {
  dataOf,
  type FormatContext,
  type TestResult,
  type TestStatus,
  testResultsOfLab,
  titleOf,
} from './test-result.ts';
import { xmlText } from './text.ts';

export function junit(results: Results, context: FormatContext): string {
  const suites = results.labs.map((lab) => ({ lab, cases: testResultsOfLab(lab, context) }));
  const all = suites.flatMap(({ cases }) => cases);
  const { skipped: _, ...totals } = counts(all);
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: results.submission, ...totals })}>`,
    ...suites.flatMap(({ lab, cases }) => suiteLines(lab, cases, context)),
    '</testsuites>',
  ];
  return `${lines.join('\n')}\n`;
}

function suiteLines(lab: LabGrade, cases: readonly TestResult[], { now }: FormatContext): string[] {
  const name = `Lab ${lab.id} ${lab.title}`;
  const remark = lossLines(lab).join(' ');
  const timestamp = now.slice(0, '2000-01-01T00:00:00'.length);
  return [
    `  <testsuite${attributes({ name, ...counts(cases), timestamp, hostname: 'localhost' })}>`,
    '    <properties>',
    property('points', lab.points),
    property('earned', lab.earned),
    ...(remark === '' ? [] : [property('remark', remark)]),
    ...cases.flatMap(propertiesOf),
    '    </properties>',
    ...cases.flatMap(caseLines),
    '  </testsuite>',
  ];
}

function caseLines(test: TestResult): string[] {
  const { lab, scenario } = test;
  const name = titleOf(test);
  const time = seconds(scenario.virtualMs);
  return [
    `    <testcase${attributes({ name, classname: `raft.${lab.id}`, time })}>`,
    ...endingLines(test),
    '    </testcase>',
  ];
}

function propertiesOf(test: TestResult): string[] {
  return Object.entries(dataOf(test)).flatMap(([name, value]) =>
    value === null ? [] : [property(`${test.scenario.id}.${name}`, value)],
  );
}

function endingLines({ status, scenario, reason, text }: TestResult): string[] {
  if (status === 'passed') return [];
  if (status === 'not judged') return [`      <skipped${attributes({ message: reason })}/>`];
  return [
    `      <failure${attributes({ message: reason, type: scenario.verdict })}>${xmlText(text)}</failure>`,
  ];
}

function counts(cases: readonly TestResult[]): Readonly<Record<string, string | number>> {
  const count = (counted: TestStatus): number =>
    cases.filter(({ status }) => status === counted).length;
  return {
    tests: cases.length,
    failures: count('failed'),
    errors: 0,
    skipped: count('not judged'),
    time: seconds(cases.reduce((sum, { scenario }) => sum + scenario.virtualMs, 0)),
  };
}

function property(name: string, value: string | number): string {
  return `      <property${attributes({ name, value })}/>`;
}

function attributes(values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values)
    .map(([name, value]) => ` ${name}="${xmlText(`${value}`)}"`)
    .join('');
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}
