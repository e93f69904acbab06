/**
 * A service in Go that was written for release 0.7.0 can need that release's conversions to JSON, see `worker/compat.ts`.
 * Its runs and grades then store the failure with today's conversions in the field `as070`.
 */
import type { RunResult } from '../verdict.ts';

/** Returns the first run or scenario that is unsafe with the current conversions, or else the first that fails with them. */
export function worstConversionFailure<T extends Pick<RunResult, 'as070'>>(
  all: readonly T[],
): T | undefined {
  return all.find(({ as070 }) => as070?.isUnsafe) ?? all.find(({ as070 }) => as070);
}
