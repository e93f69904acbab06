/**
 * Lists the conditions that a Raft in Go tested in a step. The kit cannot tell which of them decides, because each cut
 * would need a build.
 */
import type { SheetLine } from '../../../grade/questions/sheet.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { raftCalls } from '../../code-lines.ts';
import { isGivenFile } from '../../given-files.ts';
import type { GoSubject } from '../../go/probed-go.ts';
import { linesOf } from '../edits/tokenized-file.ts';

export interface RanCondition extends SheetLine {
  readonly file: string;
}

/** A line that branches, compares, or takes a minimum or a maximum. */
const CONDITION = /^(\} else )?(if|case) | ([<>=!]=|[<>]|&&|\|\|) |\b(min|max)\(/;

export function isGo(subject: Subject): subject is GoSubject {
  return 'probed' in subject;
}

/** Returns the lines of the step that have a condition, function by function. */
export function conditionsIn(
  step: StepEvent,
  recording: Recording,
  { probed }: GoSubject,
): readonly RanCondition[] {
  const tracer = probed.tracer();
  const calls = raftCalls(recording, ({ n, server }) => server === step.server && n <= step.n);
  for (const call of calls)
    (call.n === step.n ? tracer.watching(call) : call).again(tracer.subject);
  const own = (tracer.functions() ?? []).filter(({ file }) => !isGivenFile(file));
  return own.flatMap(({ file, ran }) => {
    const lines = linesOf(tracer.sources[file] ?? '');
    return Object.keys(ran)
      .map(Number)
      .map((number) => ({
        file,
        number,
        text: lines[number - 1]?.trim() ?? '',
        change: 'kept' as const,
      }))
      .filter(({ text }) => CONDITION.test(text));
  });
}
