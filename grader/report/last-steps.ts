/**
 * The last steps of a failed run. In a stalled run, servers repeat the same few steps for seconds, so a report shows
 * the cycle only once.
 */
import type { Verdict } from '../run/verdict.ts';
import type { TraceEvent } from '../trace/event.ts';
import { type ConsoleLines, linesUnder } from './console-lines.ts';
import { type Cycle, cycleAtEnd, newestOf, shapeOf, shapeOfAny } from './cycle.ts';
import { describeEvent, lastSteps } from './story.ts';
import { sleepers } from './timers.ts';

const STEPS_SHOWN = 12;
/** The steps before the cycle, if the report has already shown the steps that caused it. */
const STEPS_BETWEEN = 2;
/** The maximum number of cycle steps that a report shows. The rest of the screen is for other steps. */
const CYCLE_SHOWN = 8;

/**
 * A heading and the last steps of a failed run.
 *
 * @param from - The number of events at the start that are not shown, except to say where a timer was lost.
 */
export function describeLastSteps(
  verdict: Verdict,
  events: readonly TraceEvent[],
  output: ConsoleLines = new Map(),
  from = 0,
): string[] {
  if (events.length === 0) return [];
  const describe = (event: TraceEvent): readonly string[] => [
    ...describeEvent(event),
    ...linesUnder(event, output),
  ];
  const lines =
    verdict === 'no progress'
      ? withoutRepetitions(events, from, describe)
      : lastSteps(events.slice(from)).flatMap((event) =>
          event.kind === 'skipped' ? describeEvent(event) : describe(event),
        );
  return ['Last steps:', ...lines.map((line) => `  ${line}`)];
}

type Describe = (event: TraceEvent) => readonly string[];

/** Describes the steps that led to the final cycle, one round of that cycle, and the servers that have no timer. */
function withoutRepetitions(
  all: readonly TraceEvent[],
  from: number,
  describe: Describe,
): readonly string[] {
  // Ignore lost messages, because random losses would hide a cycle.
  const events = all.slice(from).filter(({ kind }) => kind !== 'lost');
  const cycle = cycleAtEnd(events);
  const repeated = new Set(cycle?.steps.map(shapeOf));
  const others = events.filter((event) => !repeated.has(shapeOf(event)));
  const shown = cycle === null ? [] : shownOf(cycle);
  const room = from > 0 && cycle !== null ? STEPS_BETWEEN : STEPS_SHOWN - shown.length;
  const before = lastSteps(newestOf(others, shapeOf), room).flatMap((event) =>
    event.kind === 'skipped' ? [] : [event],
  );
  const isShown = (event: TraceEvent): boolean => [...before, ...shown].includes(event);
  return [
    ...before.flatMap(describe),
    ...(cycle === null ? [] : [cycleText(cycle, events)]),
    ...shown.flatMap(describe),
    ...sleepers(all).flatMap(({ text, since }) => [
      text,
      ...(isShown(since) ? [] : describe(since)),
    ]),
  ];
}

/** The steps of a cycle, or one of each kind if many servers do the same. */
function shownOf({ steps }: Cycle): readonly TraceEvent[] {
  const shown = steps.length <= CYCLE_SHOWN ? steps : newestOf(steps, shapeOfAny);
  return shown.slice(-CYCLE_SHOWN);
}

/** `The same 12 steps 87 times since #62, most recently:` */
function cycleText({ start, steps, times }: Cycle, events: readonly TraceEvent[]): string {
  const what = steps.length === 1 ? 'step' : `${steps.length} steps`;
  return `The same ${what} ${times} times since #${events[start]?.n}, most recently:`;
}
