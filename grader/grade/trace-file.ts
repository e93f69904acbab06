/**
 * Reader tasks for a trace file given on the command line.
 *
 * A student may have sent the file. Its lines contain only changes, so a small file can describe gigabytes of states.
 */

import { explanation } from '../conformance/explanation.ts';
import { Specification, type SpecSource } from '../conformance/spec-query.ts';
import { checkTrace } from '../conformance/trace-check.ts';
import { describeEvent } from '../report/story.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { readTrace, type Trace, TraceError } from '../trace/file.ts';
import { isRecord } from '../trace/json.ts';
import { LINES_MAX } from './jobs.ts';
import { handlerOf, type TaskHandler } from './reader/serve.ts';
import { isTexts, type Task } from './reader-messages.ts';
import { shortLines } from './worker/describe-run.ts';
import { actionLines } from './worker/explain-run.ts';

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

export const traceFileHandlers: readonly TaskHandler[] = [
  handlerOf(VALIDATE_TRACE, async ({ text }) => {
    validTrace(text);
    return true;
  }),
  handlerOf(EXPLAIN_TRACE, async ({ text, specification }) => {
    const trace = validTrace(text);
    const findings = checkTrace(new Specification(specification), trace);
    const isAllowed = findings.forbidden === null;
    const actions = isAllowed ? actionLines(Object.fromEntries(findings.actions)) : [];
    const isFault = isAllowed && trace.events.at(-1)?.kind === 'fault';
    const fault = isFault ? [`Then a handler failed. ${trace.ended?.text ?? ''}`] : [];
    return {
      isAllowed,
      lines: shortLines([...actions, ...explanation(findings, describeEvent), ...fault]),
    };
  }),
];

function validTrace(text: string): Trace {
  try {
    return readTrace(text);
  } catch (error) {
    throw error instanceof TraceError ? new SubmissionError(error.message) : error;
  }
}
