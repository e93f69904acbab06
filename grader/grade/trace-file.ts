/**
 * Reader tasks for a trace file given on the command line.
 *
 * A student may have sent the file. Its lines contain only changes, so a small file can describe gigabytes of states.
 */
import { isRecord } from '../base/objects.ts';
import type { SpecSource } from '../formal/conformance/spec-query.ts';
import { LINES_MAX } from './jobs.ts';
import { isTexts, type Task } from './reader-messages.ts';

/** Refuses a text that is not a valid trace. */
export const VALIDATE_TRACE: Task<{ readonly text: string }, true> = {
  name: 'validate trace',
  check: (output) => (output === true ? output : null),
};

/** Compares a trace with the specification. */
export const EXPLAIN_TRACE: Task<
  { readonly text: string; readonly specification: SpecSource },
  { readonly isAllowed: boolean; readonly lines: readonly string[] }
> = {
  name: 'explain trace',
  check(output) {
    if (!isRecord(output)) return null;
    const { isAllowed, lines } = output;
    return typeof isAllowed === 'boolean' && isTexts(lines, LINES_MAX)
      ? { isAllowed, lines }
      : null;
  },
};
