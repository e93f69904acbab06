/** Turns the result of an exercise into the description that reports show. This also runs in a browser. */

import type { ExerciseResult } from '../formal/exercises/judge.ts';
import { descriptionOf, type RunDescription, TRACE_MAX } from '../grade/jobs.ts';
import { shortBlocks } from '../grade/report-limits.ts';
import { type RunBlock, sentence } from '../run/report/blocks.ts';
import { untimedSteps } from '../run/report/short-run.ts';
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
  const run = recording === null ? [] : [sentence('The run:'), ...untimedSteps(recording.events)];
  return {
    ...descriptionOf(result),
    steps: shortBlocks([...lines.map(blockOfLine), ...run]),
    trace: trace !== null && trace.length <= TRACE_MAX ? trace : null,
  };
}

/** The judge indents the lines that must keep their spaces, such as a value or a line of the module. */
export function blockOfLine(line: string): RunBlock {
  return /^\S/.test(line) ? sentence(line) : { kind: 'text', lines: [line] };
}
