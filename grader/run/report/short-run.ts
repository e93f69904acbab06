/**
 * Describes a failed run that was shortened to a few steps.
 *
 * Such a run follows a schedule: a list of steps without times. So its events are "untimed". If it shows a stall, a
 * timed part follows, in which the servers get time to make progress.
 */

import { counted } from '../../base/text/words.ts';
import { durability } from '../../checkers/properties/durability.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import type { RunEnded } from '../verdict.ts';
import { indented, type RunBlock, sentence } from './blocks.ts';
import { foldBursts } from './bursts.ts';
import type { ConsoleLines } from './console-lines.ts';
import { eventsNamedIn } from './key-steps.ts';
import { describeLastSteps } from './last-steps.ts';
import { eventBlock, eventWords, lastSteps, skippedBlocks } from './story.ts';
import type { RunEvents } from './timers.ts';
import { unpersistedChange } from './unpersisted.ts';
import { earlierStepOf } from './writes.ts';

/**
 * The maximum number of events in a report. Longer runs are rare, because they appear only if the search for a shorter
 * run ended early.
 */
const EVENTS_SHOWN = 40;

/** A run that follows a schedule. */
export interface ShortRun extends RunEvents {
  /** The start of the heading. Default: `The shortest run`. */
  readonly name?: string;
  /** The number of steps after the start of all servers. */
  readonly steps: number;
  /** The number of events before time began to pass. By default, it never did. */
  readonly untimed?: number;
  readonly ended: RunEnded;
}

/** A heading and the run from its first step. */
export function describeShortRun(
  { name = 'The shortest run', steps, run, events: all, untimed = all.length, ended }: ShortRun,
  output: ConsoleLines = new Map(),
): RunBlock[] {
  const events = all.slice(0, untimed);
  const isTimed = untimed < all.length;
  const fails = ended.verdict === 'no progress' ? 'stalls' : 'fails like this';
  const what = ended.blame.rule === undefined ? fails : 'breaks this rule';
  // Drops the heading "Last steps:", because this part gets its own.
  const [, ...timedSteps] = isTimed
    ? describeLastSteps(ended.verdict, { run, events: all }, output, untimed)
    : [];
  const since = earlierStepOf(all, ended.blame);
  const length = steps === 0 ? 'only the start' : counted(steps, 'step');
  return [
    sentence(`${name} that ${what}: ${length}`),
    ...untimedSteps(events, output, since),
    ...(isTimed ? [sentence('Then time passes on a calm network:'), ...timedSteps] : []),
    ...indented(earlierStepLines({ run, events: all }, ended, since)),
  ];
}

/**
 * Describes the steps of a run without times. The starts of the servers share one line, and a burst of equal inputs is
 * cut to its first and last step.
 *
 * @param since - The number of an event that must not be cut from a burst.
 */
export function untimedSteps(
  events: readonly TraceEvent[],
  output: ConsoleLines = new Map(),
  since?: number,
): RunBlock[] {
  // The last event is the failure, and is described even if it is a start.
  const afterStarts = events.findIndex(
    (event) => event === events.at(-1) || !isPlainStart(event) || output.has(event.n),
  );
  const isKept = ({ n }: TraceEvent): boolean => output.has(n) || n === since;
  const folded = foldBursts(events.slice(afterStarts), isKept);
  const shown = lastSteps(folded.events, EVENTS_SHOWN).flatMap((event) => {
    if (event.kind === 'skipped') return skippedBlocks(event);
    const step = eventBlock(event, `#${event.n}`, { events, output });
    const { details } = eventWords(withoutTimers(event));
    const burst = folded.lines.get(event);
    return [{ ...step, details }, ...indented(burst === undefined ? [] : [burst])];
  });
  return [...startBlocks(events.slice(0, afterStarts)), ...shown];
}

/**
 * Points to an earlier step: the one that changed a field without a `persist`, or else the one that the last step
 * contradicts. Returns no line if the verdict already mentions that step.
 */
function earlierStepLines(
  { run, events }: RunEvents,
  { message, blame: { rule, wrong } }: RunEnded,
  since: number | undefined,
): readonly string[] {
  const steps = events.filter((event) => event.kind === 'step');
  const mentioned = [...eventsNamedIn([message]), steps.at(-1)?.n];
  // Data that is not on the disk need not mean a missing `persist`. The write may be in flight on a slow disk, or the
  // `persist` may be there, but store wrong data (`persist.type`).
  const lacksPersist =
    rule?.id === durability.id && !run.slowDisks && wrong?.part !== 'persist.type';
  const unpersisted = lacksPersist ? unpersistedChange(steps) : undefined;
  const { field, event } = unpersisted ?? {};
  if (event?.before && !mentioned.includes(event.n)) {
    const change = `changed the ${field} of ${nameOf(event.server)} in #${event.n}`;
    return [`\`${handlerOf(event.input)}\` ${change}, but did not persist it.`];
  }
  return since && !mentioned.includes(since) ? [`Compare the last step with #${since}.`] : [];
}

/** Leaves out timer effects, unless the step has no others. In a schedule, timers fire only when a step says so. */
function withoutTimers(event: TraceEvent): TraceEvent {
  if (event.kind !== 'step') return event;
  const effects = event.effects.filter(({ type }) => type !== 'setTimer' && type !== 'cancelTimer');
  return effects.length === 0 ? event : { ...event, effects };
}

/** `#1–#3: s1, s2 and s3 start` */
function startBlocks(starts: readonly TraceEvent[]): RunBlock[] {
  const servers = starts.flatMap((event) => (event.kind === 'step' ? [event.server] : []));
  if (servers.length === 0) return [];
  if (servers.length > 1) return indented([`#1–#${servers.length}: ${namesOf(servers)} start`]);
  const text = `${namesOf(servers)} starts`;
  return [{ kind: 'step', n: 1, label: '#1', text, details: [], remarks: [] }];
}

/** True for a server start whose only effect is to set the election timer. */
function isPlainStart(event: TraceEvent): boolean {
  if (event.kind !== 'step' || event.input.type !== 'restart' || event.crashed) return false;
  const [first, ...others] = event.effects;
  return others.length === 0 && first?.type === 'setTimer' && first.timer === 'election';
}
