/**
 * TAP version 14. Points are in the YAML block under each test.
 *
 * The values in these blocks are JSON, which is also YAML.
 */
import type { Results } from './results.ts';
import {
  dataOf,
  type FormatContext,
  lossReport,
  type TestResult,
  testResults,
  titleOf,
} from './test-result.ts';
import { wellFormed } from './text.ts';

export function tap(results: Results, context: FormatContext): string {
  const tests = testResults(results, context);
  const plan = tests.length === 0 ? '1..0 # SKIP no scenario was graded' : `1..${tests.length}`;
  const remarks = results.labs.flatMap(lossReport).map((line) => `# ${escaped(line)}`);
  const lines = [
    'TAP version 14',
    plan,
    ...tests.flatMap((test, at) => testLines(test, at + 1)),
    ...remarks,
    ...(tests.length === 0 ? [] : [`# ${results.earned} of ${results.points} points`]),
  ];
  return `${lines.join('\n')}\n`;
}

function testLines(test: TestResult, number: number): string[] {
  const { scenario, text } = test;
  const description = escaped(`${titleOf(test)}: ${scenario.title}`);
  if (test.status === 'not judged') {
    return [`ok ${number} - ${description} # SKIP ${escaped(test.reason)}`];
  }
  const passed = test.status === 'passed';
  const values = {
    ...dataOf(test),
    ...(passed ? {} : { verdict: scenario.verdict, outcome: test.status, message: text }),
  };
  return [
    `${passed ? 'ok' : 'not ok'} ${number} - ${description}`,
    '  ---',
    ...Object.entries(values).flatMap(([name, value]) =>
      value === null ? [] : [`  ${name}: ${yamlValue(value)}`],
    ),
    '  ...',
  ];
}

/** Escapes a description: it must be one line, and a bare `#` would start a directive. */
function escaped(text: string): string {
  return wellFormed(text)
    .replace(/\s+/g, ' ')
    .replace(/[\\#]/g, (character) => `\\${character}`);
}

/** Escapes the characters that JSON allows in a string and YAML does not. */
function yamlValue(value: string | number): string {
  const code = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value).replace(/[\u007F-\u009F\u2028\u2029\uFEFF\uFFFE\uFFFF]/g, code);
}
