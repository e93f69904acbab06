/**
 * Values of a service in Go are converted to JSON and back, and release 0.7.0 did that differently. If a run fails with
 * today's conversions, it is repeated with the old ones (`worker/compat.ts`). The result then keeps the first failure
 * in the field `as070`, so that the report can warn the student.
 */
import type { RunResult } from '../verdict.ts';

/** Returns the first run or scenario that is unsafe with the current conversions, or else the first that fails with them. */
export function worstConversionFailure<T extends Pick<RunResult, 'as070'>>(
  all: readonly T[],
): T | undefined {
  return all.find(({ as070 }) => as070?.isUnsafe) ?? all.find(({ as070 }) => as070);
}
