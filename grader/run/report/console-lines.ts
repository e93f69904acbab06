/** The output of a submission in a report, under the steps that printed it. */
import type { TraceEvent } from '../../trace/event.ts';

/** The lines that a submission wrote with `console`, by the number of the event in which it wrote them. */
export type ConsoleLines = ReadonlyMap<number, readonly string[]>;

/** The maximum number of lines under a step. A loop can print any number. */
const LINES_PER_STEP = 10;

/** The lines of one event, each marked with `console:`. They are not wrapped, because they may be tables. */
export function linesUnder(event: Pick<TraceEvent, 'n'>, output: ConsoleLines): string[] {
  const lines = output.get(event.n) ?? [];
  const shown = lines.slice(0, LINES_PER_STEP);
  const more = lines.length - shown.length;
  return [...shown, ...(more === 0 ? [] : [`… ${more} more lines`])].map(
    (line) => `    console: ${line}`,
  );
}
