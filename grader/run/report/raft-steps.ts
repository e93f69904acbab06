/** Rates the events of a Raft's failed run by how much they tell about its faulty step. */
import type { TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import { nameOf } from '../../trace/server-name.ts';
import { type ConsoleLines, linesUnder } from './console-lines.ts';
import { cycleAtEnd, shapeOf } from './cycle.ts';
import { eventsNamedIn, keyStepLines, type ReportedStep } from './key-steps.ts';
import { repetitionText } from './last-steps.ts';
import { stepSentence } from './step-sentence.ts';
import { describeAfter, effectText, inputText, isIdle, lostWriteLines } from './story.ts';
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
  /** The number of events before time began to pass. */
  readonly untimed?: number;
}

/** The `keySteps` of `FailureDetails`. */
export function describeKeySteps(
  recorded: Recorded,
  { faulty, code = [], output = new Map(), untimed = 0 }: KeyStepOptions,
): string[] {
  const { events, ended } = recorded;
  const centre = events.find(({ n }) => n === faulty) ?? events.findLast(isOfHandler);
  if (centre === undefined || ended === null) return [];
  const isStall = ended.verdict === 'no progress';
  const end = isStall ? centre : (events.findLast(isOfHandler) ?? centre);
  const named = [...eventsNamedIn([ended.text, ...code]), ended.since ?? end.n, end.n];
  const isNear = ({ n }: TraceEvent): boolean =>
    [centre, end].some((last) => n <= last.n && n > last.n - EVENTS_RATED);
  const steps = events.flatMap((event): ReportedStep[] => {
    // A first start matters only for its timer.
    const isSilent = event.n <= untimed && isFirstStart(event) && !output.has(event.n);
    const relevance = isNear(event) && !isSilent ? relevanceOf(event, centre) : 0;
    if (relevance === 0 && !named.includes(event.n)) return [];
    const label = `#${event.n}${event.n > untimed ? ` at ${Math.round(event.at)} ms` : ''}`;
    const under = [...lostWriteLines(event, events), ...linesUnder(event, output)];
    const printed = [...notesOf(event), ...under];
    const step = {
      n: event.n,
      label,
      text: sentenceOf(event),
      shape: shapeOf(event),
      relevance: relevance + (printed.length > 0 ? 1 : 0),
      output: printed,
      details: () => [...describeAfter(`${label}: `, event), ...under],
    };
    return [step];
  });
  return [
    ...keyStepLines(steps, {
      faulty: isStall || ended.verdict === 'wrong' ? faulty : centre.n,
      named,
    }),
    ...(isStall ? stallLines(recorded, faulty).map((line) => `  ${line}`) : []),
  ];
}

function isOfHandler({ kind }: TraceEvent): boolean {
  return kind === 'step' || kind === 'fault';
}

function isFirstStart(event: TraceEvent): boolean {
  return event.kind === 'step' && event.before === null && event.state.currentTerm === 0;
}

/** From 0, which is never shown, to 4. The step that gets a scripted peer's message also tells of that message. */
function relevanceOf(event: TraceEvent, faulty: TraceEvent): number {
  if (event.kind === 'puppet' || event.kind === 'lost') return 0;
  if (event.kind !== 'step') return event.kind === 'crash' ? 4 : 2;
  const { before, state } = event;
  const isOwn = 'server' in faulty && event.server === faulty.server;
  const isSender = 'sentAt' in faulty && event.n === faulty.sentAt;
  const wins = state.role === 'leader' && before?.role !== 'leader';
  if (isSender || wins) return 4;
  if (isIdle(event) || isFirstStart(event)) return isOwn ? 1 : 0;
  if (!isOwn || event.n > faulty.n) return 2;
  return event.changedFrom === null && before !== null ? 3 : 4;
}

function sentenceOf(event: TraceEvent): string {
  if (event.kind === 'step') return stepSentence(event);
  if (event.kind === 'fault')
    return `${nameOf(event.server)} ${inputText(event.input)}, and its handler fails`;
  return describeAfter('', event).join(' ').replace(/ +/g, ' ');
}

function notesOf(event: TraceEvent): readonly string[] {
  if (event.kind !== 'step') return [];
  return event.effects.flatMap((one) => (one.type === 'note' ? `    ${effectText(one)}` : []));
}

/** The end of a stalled run. Without a faulty step, a server without a timer is the best lead. */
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
