/**
 * Reader tasks for a trace file given on the command line.
 *
 * A student may have sent the file. Its lines contain only changes, so a small file can describe gigabytes of states.
 */

import * as v from 'valibot';
import type { SpecSource } from '../formal/conformance/spec-query.ts';
import { fieldsOf, listOf } from './message-schemas.ts';
import { SHORT_TEXT, type Task } from './reader-messages.ts';
import { LINES_MAX } from './report-limits.ts';

/** Refuses a text that is not a valid trace. */
export const VALIDATE_TRACE: Task<{ readonly text: string }, true> = {
  name: 'validate trace',
  output: v.literal(true),
};

/** Compares a trace with the specification. */
export const EXPLAIN_TRACE: Task<
  { readonly text: string; readonly specification: SpecSource },
  { readonly isAllowed: boolean; readonly lines: readonly string[] }
> = {
  name: 'explain trace',
  output: fieldsOf({ isAllowed: v.boolean(), lines: listOf(SHORT_TEXT, LINES_MAX) }),
};
