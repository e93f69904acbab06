/**
 * The reader's side of two tasks: to validate a trace file that a user has named, and to compare it with the
 * specification. `grade/trace-file.ts` says why a reader does this.
 */
import { explanation, failureExplanation } from '../../formal/conformance/explanation.ts';
import { Specification } from '../../formal/conformance/spec-query.ts';
import { checkTrace } from '../../formal/conformance/trace-check.ts';
import { shortLines } from '../../grade/report-limits.ts';
import { EXPLAIN_TRACE, VALIDATE_TRACE } from '../../grade/trace-file.ts';
import type { Lab } from '../../run/lab.ts';
import { actionLines } from '../../run/report/action-lines.ts';
import { describeEvent } from '../../run/report/story.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { frozen } from '../../sandbox/load/copy/copy-out.ts';
import { readServiceTrace } from '../../service/trace/file.ts';
import { isServiceTrace } from '../../service/trace/lines.ts';
import { readTrace, TraceError } from '../../trace/file.ts';
import { handlerOf, type TaskHandler } from './serve.ts';

const OF_A_SERVICE =
  'this is a run of lab 3. Its packets are your own, so the specification does not judge its steps. To step through it: npx raft-lab debug <trace>';

export const traceFileHandlers = (labs: readonly Lab[]): readonly TaskHandler[] => [
  handlerOf(VALIDATE_TRACE, async ({ text }) => {
    readOrRefuse(() => (isServiceTrace(text) ? readServiceTrace(text) : readTrace(text)));
    return true;
  }),
  handlerOf(EXPLAIN_TRACE, async ({ text, specification }) => {
    if (isServiceTrace(text)) throw new SubmissionError(OF_A_SERVICE);
    // A frozen log or entry is converted for the specification once, and any other again at each step.
    const trace = frozen(readOrRefuse(() => readTrace(text)));
    const findings = checkTrace(new Specification(specification), trace, { labs });
    const isAllowed = findings.forbidden === null;
    const actions = isAllowed ? actionLines(Object.fromEntries(findings.actions)) : [];
    const endsWithCrash = isAllowed && trace.events.at(-1)?.kind === 'fault';
    const fault = endsWithCrash ? [`Then a handler failed. ${trace.ended?.text ?? ''}`] : [];
    const { verdict = 'passed' } = trace.ended ?? {};
    const failure = { broken: null, isStalled: verdict === 'no progress' };
    const explained =
      verdict === 'passed'
        ? explanation(findings, describeEvent)
        : failureExplanation(findings, describeEvent, failure);
    return { isAllowed, lines: shortLines([...actions, ...explained, ...fault]) };
  }),
];

/** Calls `read`, and turns the error for an invalid trace into one that the user sees. */
function readOrRefuse<Run>(read: () => Run): Run {
  try {
    return read();
  } catch (error) {
    throw error instanceof TraceError ? new SubmissionError(error.message) : error;
  }
}
