/** Fits a document into the size limit of a platform. */
import { isSafetyRule } from '../../checkers/harmless.ts';
import { lostBy } from '../../run/points.ts';
import type { TestResult } from './test-result.ts';

const OMITTED = 'There are too many failures to show this one.';

/** Returns the tests that did not pass: the unsafe ones first, then those with a report, then the most costly. */
export function worstFirst(tests: readonly TestResult[]): TestResult[] {
  const failed = tests.filter(({ status }) => status !== 'passed');
  const scenarios = failed.map(({ scenario }) => scenario);
  const ranked = failed.map((test) => {
    const { id } = test.scenario;
    // A basic scenario also costs the points of those that were not judged because of it.
    const cost = lostBy(scenarios.filter((one) => one.id === id || one.failedBasis === id));
    const unsafe = Number(test.lab.cap !== null && isSafetyRule(test.run?.rule));
    return { test, cost, unsafe, reported: Number(test.hasReport) };
  });
  ranked.sort(
    (one, other) =>
      other.unsafe - one.unsafe || other.reported - one.reported || other.cost - one.cost,
  );
  return ranked.map(({ test }) => test);
}

/** Writes a document with the texts of as many failures as fit. The cheapest lose theirs first. */
export function fitInto(
  bytesMax: number,
  tests: readonly TestResult[],
  write: (tests: readonly TestResult[]) => string,
): string {
  const failures = worstFirst(tests);
  /** Writes the document with the texts of the worst `count` failures. */
  const writeWith = (count: number): string => {
    const cut = new Set(failures.slice(count));
    return write(
      tests.map((one) =>
        cut.has(one) ? { ...one, text: OMITTED, reason: '', replay: null } : one,
      ),
    );
  };
  // A binary search for the largest count that fits. It tries the whole document first.
  let [low, high] = [0, failures.length];
  for (let count = high; low < high; count = Math.ceil((low + high) / 2)) {
    if (new TextEncoder().encode(writeWith(count)).length <= bytesMax) low = count;
    else high = count - 1;
  }
  return writeWith(low);
}
