import { expect, it } from 'vitest';
import { sentence } from '../../run/report/blocks.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { formatsOfOne } from './index.ts';
import { context, sample } from './samples.test-helper.ts';

it.each([
  ['step-summary', 120_000],
  ['github-classroom', 130_000],
  ['exercism', 500_000],
  ['prairielearn', 900_000],
])('%s has a report, but never over %i bytes', (name, bytesMax) => {
  const results = sample();
  const failures = failuresOf(results.labs.flatMap(({ scenarios }) => scenarios));
  const sizeWith = (length: number): number => {
    const reports = failures.map(({ result }) => ({
      run: result,
      keySteps: [sentence('x'.repeat(length))],
    }));
    return Buffer.byteLength(formatsOfOne.get(name)?.(results, { ...context, reports }) ?? '');
  };
  expect(sizeWith(5_000) - sizeWith(0)).toBeGreaterThanOrEqual(5_000 * failures.length);
  expect(sizeWith(bytesMax)).toBeLessThanOrEqual(bytesMax);
});
