/**
 * Prepares the events of a Raft's failed run for `key-steps.ts`, which shows the few that matter.
 *
 * Each event gets a sentence and a relevance. The relevance says how much the event tells about the faulty step, in
 * which the mistake probably lies.
 */
import type { TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import { nameOf } from '../../trace/server-name.ts';
import { indented, type RunBlock } from './blocks.ts';
import type { ConsoleLines } from './console-lines.ts';
import { cycleAtEnd, shapeOf } from './cycle.ts';
import { eventsNamedIn, keyStepBlocks, type ReportedStep } from './key-steps.ts';
import { repetitionText } from './last-steps.ts';
import { clusterSummary } from './stall/cluster-summary.ts';
import { requestLoopAtEnd, requestLoopText } from './stall/repeated-requests.ts';
import { stepSentence } from './step-sentence.ts';
import { effectText, eventBlock, eventWords, inputText, isIdle, remarksOn } from './story.ts';
import { sleepers } from './timers.ts';
import { stalledWrites } from './writes.ts';

/** The number of events before the faulty step, and before the end, that are rated. A run can have millions. */
const EVENTS_RATED = 1_000;

export interface KeyStepOptions {
  /** The number of the faulty step's event, if one stands out. */
  readonly faulty?: number | undefined;
  /** The report's sentences about the code. */
  readonly code?: readonly string[];
  readonly output?: ConsoleLines | undefined;
  /** The number of events at the start that have no meaningful time, because they come from a schedule. */
  readonly untimed?: number;
}

/** Returns the blocks of a short report on the steps of a run: the `keySteps` of `FailureDetails`. */
export function describeKeySteps(
  recorded: Recorded,
  { faulty, code = [], output = new Map(), untimed = 0 }: KeyStepOptions,
): RunBlock[] {
  const { events, ended } = recorded;
  // The report is about the faulty step, or else about the last call of a handler.
  const centre = events.find(({ n }) => n === faulty) ?? events.findLast(isHandlerCall);
  if (centre === undefined || ended === null) return [];
  const isStall = ended.verdict === 'no progress';
  const lastCall = events.findLast(isHandlerCall) ?? centre;
  const end = isStall ? centre : lastCall;
  // Always shown: the events that the report's sentences name, the one that the last step contradicts, and the end.
  const named = [...eventsNamedIn([ended.text, ...code]), ended.since ?? end.n, end.n];
  const isNear = ({ n }: TraceEvent): boolean =>
    [centre, end].some((last) => n <= last.n && n > last.n - EVENTS_RATED);
  const steps = events.flatMap((event): ReportedStep[] => {
    // A server's first start only sets its timer, and timers do not matter in a schedule.
    const isSilent = event.n <= untimed && isFirstStart(event) && !output.has(event.n);
    const relevance = isNear(event) && !isSilent ? relevanceOf(event, centre) : 0;
    if (relevance === 0 && !named.includes(event.n)) return [];
    const label = `#${event.n}${event.n > untimed ? ` at ${Math.round(event.at)} ms` : ''}`;
    const printed = [...notesOf(event), ...remarksOn(event, { events, output })];
    const step = {
      n: event.n,
      label,
      text: sentenceOf(event),
      shape: shapeOf(event),
      // A step in which the student's code has printed something is preferred, and so is one that loses a write.
      relevance: relevance + (printed.length > 0 ? 1 : 0),
      output: printed,
      inDetail: () => eventBlock(event, label, { events, output }),
    };
    return [step];
  });
  // After a violation or a stall, the last step may be innocent. After a crash, it is the one to mark.
  const marked = isStall || ended.verdict === 'wrong' ? faulty : centre.n;
  const isFlood = ended.verdict === 'out of budget';
  const loop = isStall || isFlood ? requestLoopAtEnd(events, isFlood) : null;
  return [
    ...keyStepBlocks(steps, { faulty: marked, named }),
    ...indented([
      ...(loop === null ? [] : [requestLoopText(loop)]),
      ...(isStall ? stallLines(recorded, faulty) : []),
    ]),
    ...(isStall ? clusterSummary(recorded) : []),
  ];
}

function isHandlerCall({ kind }: TraceEvent): boolean {
  return kind === 'step' || kind === 'fault';
}

function isFirstStart(event: TraceEvent): boolean {
  return event.kind === 'step' && event.before === null && event.state.currentTerm === 0;
}

/** Rates how much an event tells about the faulty step, from 0 (not shown) to 4. */
function relevanceOf(event: TraceEvent, faulty: TraceEvent): number {
  // A puppet's message needs no row of its own, because the step that receives it describes it.
  if (event.kind === 'puppet' || event.kind === 'lost') return 0;
  if (event.kind !== 'step') return event.kind === 'crash' ? 4 : 2;
  const { before, state } = event;
  const isOnFaultyServer = 'server' in faulty && event.server === faulty.server;
  const sentFaultyInput = 'sentAt' in faulty && event.n === faulty.sentAt;
  const wins = state.role === 'leader' && before?.role !== 'leader';
  if (sentFaultyInput || wins) return 4;
  if (isIdle(event) || isFirstStart(event)) return isOnFaultyServer ? 1 : 0;
  if (!isOnFaultyServer || event.n > faulty.n) return 2;
  const changesLogOrRestarts = event.changedFrom !== null || before === null;
  return changesLogOrRestarts ? 4 : 3;
}

function sentenceOf(event: TraceEvent): string {
  if (event.kind === 'step') return stepSentence(event);
  if (event.kind === 'fault')
    return `${nameOf(event.server)} ${inputText(event.input)}, and its handler fails`;
  return eventWords(event).text;
}

function notesOf(event: TraceEvent): readonly string[] {
  if (event.kind !== 'step') return [];
  return event.effects.flatMap((one) => (one.type === 'note' ? effectText(one) : []));
}

/**
 * Describes the end of a stalled run: stalled disks, and the steps that repeat. If no faulty step is known, it also
 * names the servers without a timer, which are then the best clue.
 */
function stallLines(recorded: Recorded, faulty: number | undefined): readonly string[] {
  const events = recorded.events.filter(({ kind }) => kind !== 'lost');
  const cycle = cycleAtEnd(events);
  return [
    ...(recorded.run.slowDisks ? stalledWrites(events) : []).map(
      ({ server, n }) => `The disk of ${nameOf(server)} stalls, so its write of #${n} never ends.`,
    ),
    ...(cycle === null ? [] : [repetitionText(cycle, events)]),
    ...(faulty === undefined ? sleepers(recorded).map(({ text }) => text) : []),
  ];
}
