/**
 * Writes the part of a report that tells a failed run of lab 3: its steps, a picture of the clients' calls, and a table
 * of the servers at the end.
 *
 * `describeServiceKeySteps` gives the short form, with a few steps. `describeServiceRun` gives the long form. Both work
 * on moments, which are events with their context (`moments.ts`). A stall is a call that never returns.
 */

import { clipped } from '../../base/text/columns.ts';
import { counted } from '../../base/text/words.ts';
import { indented, type RunBlock, type StepBlock, sentence } from '../../run/report/blocks.ts';
import { type ConsoleLines, linesUnder } from '../../run/report/console-lines.ts';
import { eventsNamedIn, keyStepBlocks, type ReportedStep } from '../../run/report/key-steps.ts';
import { joinShort } from '../../run/report/plain-text.ts';
import type { KeyStepOptions } from '../../run/report/raft-steps.ts';
import { SERVERS_HEADING } from '../../run/report/server-table.ts';
import { sameJson } from '../../trace/json.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { ServiceRecording } from '../event.ts';
import {
  callsIn,
  type FailedCall,
  failedCallOf,
  type RecordedCall,
  relatedCalls,
} from './calls.ts';
import { type ReplyCause, replyStepOf } from './cause.ts';
import { serviceSummary } from './cluster-summary.ts';
import { rangeText } from './log-words.ts';
import { wordsOf } from './moment-words.ts';
import { isElection, lastIndexOf, momentsIn, type ServiceMoment } from './moments.ts';
import { type ServiceAtEvent, serversAt } from './servers.ts';
import { stepsOfStaleRead } from './stale-read.ts';
import { type ServiceStall, stallIn } from './stall.ts';
import { textLanes } from './text-lanes.ts';

/**
 * The most steps to show of a shortened run, of a stale read and of any other run; and the most changes of one step.
 */
const SHOWN = { shortest: 40, stale: 20, last: 12, changes: 4 } as const;

/** The most columns for a step that is told in one row. */
const SENTENCE_MAX = 88;

export interface ServiceReportOptions {
  /** `The shortest run`, or another name for a run that is told from its start. Without it, only the end is told. */
  readonly name?: string;
  /** The submission's console output in this run. */
  readonly output?: ConsoleLines;
}

type FailedServiceRun = Pick<ServiceRecording, 'events' | 'ended'>;

interface ServiceAnalysis {
  /** A moment for each event. */
  readonly all: readonly ServiceMoment[];
  readonly calls: readonly RecordedCall[];
  readonly failed: FailedCall | null;
  readonly stall: ServiceStall | null;
  readonly cause: ReplyCause | null;
  /** The steps that must be shown, because they explain the failure or a sentence of the report names them. */
  readonly named: readonly ServiceMoment[];
  /** The steps that change or print something. */
  readonly steps: readonly ServiceMoment[];
  /** `steps` without those that only repeat earlier ones during a stall. */
  readonly withoutRepeats: readonly ServiceMoment[];
}

function analyse({ events, ended }: FailedServiceRun, output: ConsoleLines): ServiceAnalysis {
  const [all, calls] = [momentsIn(events), callsIn(events)];
  const failed = failedCallOf(all, calls, ended);
  // A failed call without an explanation is one that never returned.
  const stall = failed?.explanation === null ? stallIn(all, failed.call) : null;
  const cause = failed?.explanation?.cause ?? null;
  const named = [
    stall?.moment,
    failed && replyStepOf(failed.call, all),
    ...(cause?.moments ?? []),
    sourceOfRestore(all),
  ].flatMap((moment) => moment ?? []);
  const steps = all.filter(({ isQuiet, event }) => !isQuiet || output.has(event.n));
  const withoutRepeats = steps.filter((moment) => !stall?.repetitions.has(moment));
  return { all, calls, failed, stall, cause, named, steps, withoutRepeats };
}

/** True if the failure may come from a wrong timer, so that the report should show when timers are set. */
function isAboutTimers({ ended }: FailedServiceRun): boolean {
  return ended.verdict === 'no progress' || ended.rule?.id === 'message-budget';
}

/**
 * Returns the few steps that matter most, for `FailureDetails.keySteps`. Besides the steps that the report names, it
 * prefers crashes, lost packets, new leaders, steps that print, and steps of the faulty server that have effects.
 */
export function describeServiceKeySteps(
  recording: FailedServiceRun,
  { faulty, code = [], output = new Map() }: KeyStepOptions,
): RunBlock[] {
  const { all, calls, failed, stall, named, withoutRepeats } = analyse(recording, output);
  const faultyEvent = all.find(({ event }) => event.n === faulty)?.event;
  // The last event of a stall means nothing, because the time limit chose it.
  const lastEvent = stall ? null : all.at(-1)?.event.n;
  const requiredEvents = [
    ...eventsNamedIn(code),
    ...named.map(({ event }) => event.n),
    ...[faulty, failed?.call.calledAt, lastEvent].flatMap((n) => n ?? []),
  ];
  const shown = new Set(withoutRepeats);
  const steps = all
    .filter((moment) => shown.has(moment) || requiredEvents.includes(moment.event.n))
    .map((moment): ReportedStep => {
      const { event } = moment;
      const { head, effects } = wordsOf(moment);
      const printed = linesUnder(event, output);
      const isOnFaultyServer =
        event.kind === 'service' &&
        faultyEvent?.kind === 'service' &&
        event.node === faultyEvent.node;
      const isTurningPoint = ['crash', 'lost'].includes(event.kind) || isElection(moment);
      const isRelevant =
        isTurningPoint || printed.length > 0 || (isOnFaultyServer && effects.length > 0);
      return {
        n: event.n,
        label: `#${event.n}`,
        text: clipped([head, ...effects].join('; '), SENTENCE_MAX),
        // Without their numbers, "applies entry 3" and "applies entry 4" count as a repetition.
        shape: head.replace(/\b\d+/g, ''),
        relevance: isRelevant ? 1 : 0,
        output: printed,
        inDetail: () =>
          stepBlock(moment, { showsTimers: isAboutTimers(recording), isInputKnown: false, output }),
      };
    });
  const hasOtherCalls = failed !== null && relatedCalls(calls, failed).length > 1;
  return [
    ...keyStepBlocks(steps, { faulty, named: requiredEvents }),
    ...stallBlocks(stall),
    ...(hasOtherCalls ? drawCalls(calls, failed) : []),
    ...(recording.ended.verdict === 'no progress' ? serviceSummary(all, calls) : []),
  ];
}

/** Returns the steps, the calls and the servers, each under a heading, for `FailureDetails.steps`. */
export function describeServiceRun(
  recording: FailedServiceRun,
  { name, output = new Map() }: ServiceReportOptions = {},
): RunBlock[] {
  const { events, ended } = recording;
  if (events.length === 0) return [];
  const { all, calls, failed, stall, cause, named, steps, withoutRepeats } = analyse(
    recording,
    output,
  );
  const isLongStaleRead =
    failed !== null && cause?.kind === 'stale' && withoutRepeats.length > SHOWN.stale;
  const shownMax = name === undefined ? SHOWN.last : SHOWN.shortest;
  const told = isLongStaleRead
    ? stepsOfStaleRead(failed.call, cause.call, all)
    : withoutRepeats.slice(-shownMax);
  // `ended.since` is the event that the verdict points to.
  const isKept = (moment: ServiceMoment): boolean =>
    told.includes(moment) ||
    named.includes(moment) ||
    (stall === null && moment.event.n === ended.since);
  const describe = (moment: ServiceMoment): StepBlock => {
    // The last step always shows its input, because a small screen may leave out every step before it.
    const isInputKnown =
      moment !== all.at(-1) && told.some(({ event }) => event.n === moment.origin);
    return stepBlock(moment, { showsTimers: isAboutTimers(recording), isInputKnown, output });
  };
  const heading =
    name === undefined
      ? 'Last steps:'
      : `${name} that ${failureVerb(ended)}: ${counted(withoutRepeats.length, 'step')}`;
  return [
    sentence(heading),
    ...withGaps(steps, isKept, stall?.repetitions).flatMap((part): RunBlock[] =>
      typeof part === 'string' ? indented([part]) : [describe(part)],
    ),
    ...stallBlocks(stall),
    ...(failed === null ? [] : drawCalls(calls, failed)),
    ...(ended.verdict === 'no progress'
      ? serviceSummary(all, calls)
      : serverTable(serversAt(all, all.length))),
  ];
}

/** Completes the heading "The shortest run that …". */
function failureVerb({ verdict, rule }: FailedServiceRun['ended']): string {
  if (verdict === 'no progress') return 'stalls';
  return rule ? 'breaks this rule' : 'fails like this';
}

/** If a run ends in `restore`, the step that took the snapshot. The mistake can be in either. */
export function sourceOfRestore(all: readonly ServiceMoment[]): ServiceMoment | undefined {
  const last = all.at(-1)?.event;
  if (last === undefined || !('input' in last) || last.input.type !== 'restore') return undefined;
  const { index, data } = last.input;
  return all.find(
    ({ event }) =>
      event.kind === 'service' &&
      event.effects.some(
        (effect) =>
          effect.type === 'snapshot' && effect.index === index && sameJson(effect.data, data),
      ),
  );
}

/** The likely cause of an impossible reply, if the steps show one. */
export function causeLines(recording: FailedServiceRun): readonly string[] {
  const { cause } = analyse(recording, new Map());
  return cause === null ? [] : [cause.text];
}

/** Returns the first sentence on a stall, which is about the client. The report has named the suspect step already. */
function stallBlocks(stall: ServiceStall | null): RunBlock[] {
  return stall?.sentences.slice(0, 1).map((text) => ({ kind: 'remark', text })) ?? [];
}

/** Returns the steps that are kept, with a line such as `… 5 steps` for each stretch of the others. */
function withGaps(
  steps: readonly ServiceMoment[],
  isKept: (moment: ServiceMoment) => boolean,
  repetitions: ReadonlySet<ServiceMoment> = new Set(),
): readonly (ServiceMoment | string)[] {
  const parts: (ServiceMoment | string)[] = [];
  let gap: ServiceMoment[] = [];
  const closeGap = (): void => {
    const kind = gap.every((moment) => repetitions.has(moment)) ? ' like those above' : '';
    if (gap.length > 0) parts.push(`… ${counted(gap.length, 'step')}${kind}`);
    gap = [];
  };
  for (const step of steps) {
    if (isKept(step)) {
      closeGap();
      parts.push(step);
    } else {
      gap.push(step);
    }
  }
  closeGap();
  return parts;
}

interface StepOptions {
  readonly showsTimers: boolean;
  /** True if an earlier step shows the packet or the command that this one gets. */
  readonly isInputKnown: boolean;
  readonly output: ConsoleLines;
}

/** Describes one step: its input, the changes of its state, and its effects. */
function stepBlock(
  moment: ServiceMoment,
  { showsTimers, isInputKnown, output }: StepOptions,
): StepBlock {
  const { head, received, changes, effects, timer } = wordsOf(moment);
  const more = changes.length > SHOWN.changes ? ['…'] : [];
  const timers = showsTimers && timer !== null ? [timer] : [];
  const details = [
    ...(isInputKnown || received === null ? [] : [received]),
    ...joinShort([...changes.slice(0, SHOWN.changes), ...more]),
    ...joinShort([...effects, ...timers]),
  ];
  const { n } = moment.event;
  const remarks = linesUnder(moment.event, output);
  return { kind: 'step', n, label: `#${n}`, text: head, details, remarks };
}

function drawCalls(calls: readonly RecordedCall[], failed: FailedCall): RunBlock[] {
  const marks = { failed: failed.call, needed: [failed.explanation?.cause?.call] };
  return textLanes(relatedCalls(calls, failed), marks);
}

function serverTable(servers: readonly ServiceAtEvent[]): RunBlock[] {
  if (servers.length === 0) return [];
  const rows = servers.map(({ id, log, state }) => [
    nameOf(id),
    state === null ? 'crashed' : log.role,
    `${log.currentTerm}`,
    `${state === null ? '–' : log.commitIndex}`,
    `${state?.lastApplied ?? '–'}`,
    [
      ...(log.snapshotIndex === 0 ? [] : [`snapshot up to ${log.snapshotIndex}`]),
      ...(log.entries.length === 0 ? [] : [rangeText(log.snapshotIndex + 1, lastIndexOf(log))]),
    ].join(', ') || 'empty',
  ]);
  const headings = ['server', 'role', 'term', 'commitIndex', 'lastApplied', 'log'];
  return [sentence(SERVERS_HEADING), { kind: 'table', rows: [headings, ...rows] }];
}
