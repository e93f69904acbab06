/**
 * check50: the output of `check50 -o json`.
 *
 * A scenario that was not judged is a skipped check, and its dependency is the scenario that failed. check50 has no
 * points, so they are in `data`.
 */
import type { Results } from './results.ts';
import {
  dataOf,
  type FormatContext,
  lossTests,
  type TestResult,
  testResults,
  titleOf,
} from './test-result.ts';
import { jsonDocument } from './text.ts';

/** The version of check50 with this format. */
const FORMAT = '3.0.0';

export function check50(results: Results, context: FormatContext): string {
  const tests = testResults(results, context);
  const losses = lossTests(results.labs).map(({ name, score, text }) => ({
    name,
    description: `${name} has all points`,
    passed: false,
    log: [],
    cause: { rationale: text, help: null },
    data: { points: 0, score },
    dependency: null,
  }));
  return jsonDocument({
    slug: 'raft-lab-kit',
    results: [...tests.map((test) => checkOf(test, tests)), ...losses],
    version: FORMAT,
  });
}

function checkOf(test: TestResult, all: readonly TestResult[]): object {
  const { scenario, text } = test;
  return {
    name: titleOf(test),
    description: scenario.title,
    passed: test.status === 'not judged' ? null : test.status === 'passed',
    log: text.split('\n'),
    cause: test.status === 'passed' ? null : causeOf(test),
    data: dataOf(test),
    dependency: test.status === 'not judged' ? basisOf(test, all) : null,
  };
}

function causeOf({ reason, run, replay }: TestResult): object {
  const rule = run?.rule ?? null;
  const help = [
    ...(rule === null ? [] : [`${rule.sentence} (${rule.paper})`]),
    ...(replay === null ? [] : [`Run it again: ${replay}`]),
  ];
  return { rationale: reason, help: help.length === 0 ? null : help.join(' ') };
}

function basisOf({ scenario }: TestResult, all: readonly TestResult[]): string | null {
  const basis = all.find((other) => other.scenario.id === scenario.failedBasis);
  return basis === undefined ? null : titleOf(basis);
}
