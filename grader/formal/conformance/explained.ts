/** Explains a failed run in terms of the specification, for its report. */
import type { Recorded } from '../../trace/lines.ts';
import { failureExplanation } from './explanation.ts';
import type { RecordedRun } from './run-reader.ts';
import type { Specification } from './spec-query.ts';
import { checkTrace, type TraceCheckOptions } from './trace-check.ts';
import type { BrokenRule } from './unspecified.ts';

/** The longest run that a report explains, in events. The command `explain` has no limit. */
export const EXPLAINED_EVENTS = 3_000;

/**
 * Explains a failed run. Returns no lines if an error occurs, since points do not depend on the explanation.
 *
 * @param specification - `null` if it cannot be read.
 */
export function explained(
  specification: Specification | null,
  run: (RecordedRun & Partial<Pick<Recorded, 'ended'>>) | null,
  { broken, ...options }: TraceCheckOptions & { readonly broken: BrokenRule | null },
): readonly string[] {
  if (specification === null || run === null || run.events.length > EXPLAINED_EVENTS) return [];
  if (run.run.slowDisks) return [];
  try {
    const isStalled = run.ended?.verdict === 'no progress';
    return failureExplanation(checkTrace(specification, run, options), () => [], {
      broken,
      isStalled,
    });
  } catch {
    return [];
  }
}
