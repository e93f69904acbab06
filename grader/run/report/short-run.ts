/** The shortest run that fails in a certain way, as text. */
import { durability } from '../../checkers/properties/durability.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import type { RunEnded } from '../verdict.ts';
import { foldBursts } from './bursts.ts';
import { type ConsoleLines, linesUnder } from './console-lines.ts';
import { eventsNamedIn } from './key-steps.ts';
import { describeLastSteps } from './last-steps.ts';
import { describeUntimed, lastSteps, lostWriteLines } from './story.ts';
import type { RunEvents } from './timers.ts';
import { unpersistedChange } from './unpersisted.ts';
import { counted } from './words.ts';
import { earlierStepOf } from './writes.ts';

/**
 * The maximum number of events in a report. Longer runs are rare, because they appear only if the search for a shorter
 * run ended early.
 */
const EVENTS_SHOWN = 40;

/** A run whose steps have no times. */
export interface ShortRun extends RunEvents {
  /** `The shortest run`, or another name for it. */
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
): string[] {
  const events = all.slice(0, untimed);
  const isTimed = untimed < all.length;
  const fails = ended.verdict === 'no progress' ? 'stalls' : 'fails like this';
  const what = ended.blame.rule === undefined ? fails : 'breaks this rule';
  const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  const [, ...timedSteps] = isTimed
    ? describeLastSteps(ended.verdict, { run, events: all }, output, untimed)
    : [];
  const since = earlierStepOf(all, ended.blame);
  const length = steps === 0 ? 'only the start' : counted(steps, 'step');
  return [
    `${name} that ${what}: ${length}`,
    ...indented(untimedLines(events, output, since)),
    ...(isTimed ? ['Then time passes on a calm network:', ...timedSteps] : []),
    ...indented(earlierStepLines({ run, events: all }, ended, since)),
  ];
}

/**
 * The steps of a run without times.
 *
 * @param since - The number of an event that is never folded into a burst.
 */
export function untimedLines(
  events: readonly TraceEvent[],
  output: ConsoleLines = new Map(),
  since?: number,
): string[] {
  // The last event is the failure, and is described even if it is a start.
  const place = events.findIndex(
    (event) => event === events.at(-1) || !isPlainStart(event) || output.has(event.n),
  );
  const isKept = ({ n }: TraceEvent): boolean => output.has(n) || n === since;
  const folded = foldBursts(events.slice(place), isKept);
  const shown = lastSteps(folded.events, EVENTS_SHOWN).flatMap((event) => {
    if (event.kind === 'skipped') return describeUntimed(event);
    const burst = folded.lines.get(event) ?? [];
    const under = [...lostWriteLines(event, events), ...linesUnder(event, output)];
    return [...describeUntimed(withoutTimers(event)), ...under].concat(burst);
  });
  return [...startLines(events.slice(0, place)), ...shown];
}

/** The earlier step that is to blame or that the last one contradicts. */
function earlierStepLines(
  { run, events }: RunEvents,
  { message, blame: { rule, wrong } }: RunEnded,
  since: number | undefined,
): readonly string[] {
  const steps = events.filter((event) => event.kind === 'step');
  const told = [...eventsNamedIn([message]), steps.at(-1)?.n];
  // On a slow disk, a change may be missing although its step has persisted it.
  const lacksPersist =
    rule?.id === durability.id && !run.slowDisks && wrong?.part !== 'persist.type';
  const { field, event } = (lacksPersist && unpersistedChange(steps)) || {};
  if (event?.before && !told.includes(event.n)) {
    const change = `changed the ${field} of ${nameOf(event.server)} in #${event.n}`;
    return [`\`${handlerOf(event.input)}\` ${change}, but did not persist it.`];
  }
  return since && !told.includes(since) ? [`Compare the last step with #${since}.`] : [];
}

/** Leaves out timer effects, unless the step has no others. In a schedule, timers fire only when a step says so. */
function withoutTimers(event: TraceEvent): TraceEvent {
  if (event.kind !== 'step') return event;
  const effects = event.effects.filter(({ type }) => type !== 'setTimer' && type !== 'cancelTimer');
  return effects.length === 0 ? event : { ...event, effects };
}

/** `#1–#3: s1, s2 and s3 start` */
function startLines(starts: readonly TraceEvent[]): string[] {
  const servers = starts.flatMap((event) => (event.kind === 'step' ? [event.server] : []));
  if (servers.length === 0) return [];
  return servers.length === 1
    ? [`#1: ${namesOf(servers)} starts`]
    : [`#1–#${servers.length}: ${namesOf(servers)} start`];
}

/** True for a server start whose only effect is to set the election timer. */
function isPlainStart(event: TraceEvent): boolean {
  if (event.kind !== 'step' || event.input.type !== 'restart' || event.crashed) return false;
  const [first, ...others] = event.effects;
  return others.length === 0 && first?.type === 'setTimer' && first.timer === 'election';
}
