/** Turns the result of an exercise into the description that reports show. This also runs in a browser. */

import type { ExerciseResult } from '../formal/exercises/judge.ts';
import { descriptionOf, type RunDescription, shortLines, TRACE_MAX } from '../grade/jobs.ts';
import { untimedLines } from '../run/report/short-run.ts';
import { traceText } from '../trace/file.ts';

export function describeExercise({ lines, recording, ...verdict }: ExerciseResult): RunDescription {
  // Nothing was run. The recording only illustrates the verdict.
  const result = {
    ...verdict,
    virtualMs: 0,
    events: 0,
    messages: 0,
    elections: 0,
    recording: null,
  };
  const trace = recording === null ? null : traceText({ ...recording, ended: result });
  const run =
    recording === null
      ? []
      : ['The run:', ...untimedLines(recording.events).map((line) => `  ${line}`)];
  return {
    ...descriptionOf(result),
    steps: shortLines([...lines, ...run]),
    trace: trace !== null && trace.length <= TRACE_MAX ? trace : null,
  };
}
