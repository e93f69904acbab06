/** Compares a recorded run with the specification, for `raft-lab explain`. */
import { explanation } from '../../formal/conformance/explanation.ts';
import type { Specification } from '../../formal/conformance/spec-query.ts';
import { checkTrace, type TraceCheckOptions } from '../../formal/conformance/trace-check.ts';
import type { ExplainedRun } from '../../grade/jobs.ts';
import { describeEvent } from '../../run/report/story.ts';
import type { Recording } from '../../run/verdict.ts';

export function explainRun(
  specification: Specification,
  recording: Recording,
  options: TraceCheckOptions,
): ExplainedRun {
  const findings = checkTrace(specification, recording, options);
  const { steps, forbidden, actions, beyond } = findings;
  return {
    steps,
    forbidden: forbidden === null ? [] : explanation(findings, describeEvent),
    actions: Object.fromEntries(actions),
    beyond: Object.fromEntries([...beyond].map(([kind, { count }]) => [kind, count])),
  };
}
