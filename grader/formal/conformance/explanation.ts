/**
 * Puts the findings of `trace-check.ts` into words for students. They read TypeScript, so the text has no TLA+ syntax.
 *
 * A step is "forbidden" if the specification does not allow it. It is "beyond" the specification if the specification
 * lacks it, but it is safe by itself. The `overrides` of a step name the operators of `Raft.tla` that the code seems to
 * get wrong, the most likely first.
 */
import type { StepEvent } from '../../trace/event.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { codeText, handlerOfAction } from './code-text.ts';
import { mistakeIn } from './mistake.ts';
import { isTest, meaningOf, moduleOf } from './operators.ts';
import type { RecordedStep, SpecDifference } from './step-match.ts';
import type { BeyondCount, ForbiddenStep, LastBeyond, TraceFindings } from './trace-check.ts';
import { type BrokenRule, unspecified } from './unspecified.ts';
import {
  isSnapshot,
  logMismatch,
  messageText,
  SNAPSHOT_HEAD,
  shownDifferences,
  valueText,
  votersText,
} from './value-text.ts';
import { field, nameOf } from './values.ts';

/**
 * Explains the forbidden step, or how the run goes beyond the specification.
 *
 * @param describe - Describes an event in a few lines.
 */
export function explanation(
  findings: TraceFindings,
  describe: (event: ForbiddenStep['event']) => readonly string[],
): string[] {
  const { forbidden, beyond, last, steps } = findings;
  if (forbidden !== null) return forbiddenLines(forbidden, describe(forbidden.event));
  return [
    allowedText(steps),
    ...beyondLines('Not in the specification, but not wrong by itself:', beyond),
    ...(last === null ? [] : lastLines('This includes the last step', last)),
  ];
}

/**
 * Like {@link explanation}, for a run that has failed. If no step is forbidden, it says why the run could fail anyway.
 * It lists the steps beyond the specification without judging them: one may be the cause, but correct Rafts take such
 * steps too.
 */
export function failureExplanation(
  findings: TraceFindings,
  describe: (event: ForbiddenStep['event']) => readonly string[],
  { broken, isStalled }: RunFailure,
): string[] {
  const { forbidden, beyond, last, steps } = findings;
  if (forbidden !== null) return forbiddenLines(forbidden, describe(forbidden.event));
  const why = broken === null ? null : unspecified(broken);
  const reason = isStalled ? STALLED : why;
  const reasons = reason === null ? [] : [reason];
  if (last === null || isStalled) {
    const heading = 'These steps differ from the specification:';
    return [allowedText(steps), ...reasons, ...beyondLines(heading, beyond)];
  }
  const earlier = new Map([...beyond].filter(([, { first }]) => first < last.event.n));
  return [
    ...lastLines('The run differs from the specification in its last step', last),
    ...reasons,
    ...beyondLines('Earlier steps differ from it, too:', earlier),
  ];
}

/** The way in which a run has failed. */
export interface RunFailure {
  /** The rule that the run has broken, if it is known. */
  readonly broken: BrokenRule | null;
  /** True if the verdict is "no progress". */
  readonly isStalled: boolean;
}

const STALLED =
  'It says what may happen, but not what must happen. So it allows a run without progress.';

function allowedText(steps: number): string {
  if (steps === 0) return 'The run ends before the specification has a step to judge.';
  return steps === 1
    ? 'The specification does not forbid the only step.'
    : `The specification forbids none of the ${steps} steps.`;
}

/** Says what a forbidden step did and had to do, and names the rule behind that. */
export function forbiddenText(forbidden: ForbiddenStep): string {
  const { event, action, overrides, disk } = forbidden;
  const [name] = overrides.map((override) => override.name);
  const mistake = `${event.server} ${mistakeIn(forbidden)?.text ?? 'took a step that is not allowed'}`;
  // For example: "in handleRequestVoteRequest, s1 set currentTerm to 3, but had to leave it at 2".
  const lead = `in ${handlerOfAction(action)}, ${disk ?? mistake}`;
  if (disk !== null || name === undefined) return lead;
  return `${lead}. ${isTest(name) ? 'Check whether' : 'In Raft,'} ${ruleText(name)}`;
}

/** Explains the forbidden step that has caused a failure, and adds an earlier one, `aside`, that has not. */
export function blameExplanation(cause: ForbiddenStep | undefined, aside: ForbiddenStep): string[] {
  return [
    ...(cause === undefined ? [] : forbiddenLines(cause, [])),
    `Apart from this failure, the earlier event ${aside.event.n} is wrong:`,
    ...indented([forbiddenText(aside)]),
  ];
}

/** The full explanation of a forbidden step: the event, its differences from a correct step, and their cause. */
function forbiddenLines(forbidden: ForbiddenStep, description: readonly string[]): string[] {
  const { event, action, step, differences, enabled, disk } = forbidden;
  const closest = differenceText(differences, step);
  const handler = handlerOfAction(action);
  const heading = enabled
    ? `Differences from the closest correct result of ${handler}:`
    : `${handler} must change nothing here:`;
  return [
    `The specification does not allow event ${event.n}, a step of ${event.server}:`,
    ...indented(description),
    ...(closest.length === 0 ? [] : [heading, ...indented(closest)]),
    ...causeLines(forbidden),
    ...(disk === null ? [] : indented([disk])),
  ];
}

/** Lists each kind of step beyond the specification, with its count and its first event. */
function beyondLines(heading: string, beyond: ReadonlyMap<string, BeyondCount>): string[] {
  if (beyond.size === 0) return [];
  const lines = [...beyond].map(([what, { count, first }]) => {
    return `${what}: ${count === 1 ? 'once,' : `${count} times, first`} at event ${first}`;
  });
  return [heading, ...indented(lines)];
}

/** Describes the last step if it goes beyond the specification, which may explain why the run failed there. */
function lastLines(lead: string, last: LastBeyond): string[] {
  return [`${lead}, event ${last.event.n}: ${last.what.join('; ')}.`, ...causeLines(last)];
}

/** The most likely cause of a step, with the values that it depends on. Other causes that fit are only named. */
function causeLines({ event, step, overrides }: ForbiddenStep | LastBeyond): string[] {
  const [first, ...others] = overrides;
  if (first === undefined) return [];
  const { before, input, me } = step.query;
  const { server, message } = meaningOf(first.name);
  const serverFieldText = (name: string): string =>
    recordedFieldText(name, event) ?? valueText(field(before, name), before);
  const values = [
    ...server.map((name) => `state.${name} = ${serverFieldText(name)}`),
    ...message.map((name) => `m.${name} = ${valueText(field(input, name), null)}`),
  ];
  const { name, holds } = first;
  const claim = isTest(name) ? `treats this as ${holds}, but it is ${!holds}` : 'breaks this rule';
  const checks = others.map((other) => `Or check whether ${meaningOf(other.name).text}.`);
  return [
    `${others.length === 0 ? 'Cause' : 'Likely cause'}: ${nameOf(me)} ${claim}:`,
    ...indented([ruleText(name), ...(values.length === 0 ? [] : [values.join(', ')]), ...checks]),
  ];
}

/**
 * Prints `votesGranted` or `matchIndex` as the student's code had it before the step. The specification gets these two
 * in a normalized form, which the student would not recognize. Returns `null` for any other field.
 */
function recordedFieldText(name: string, { before }: StepEvent): string | null {
  if (name === 'votesGranted') return `[${before?.votesGranted.join(', ') ?? ''}]`;
  if (name !== 'matchIndex') return null;
  const indexes = Object.entries(before?.matchIndex ?? {}).map(([id, index]) => `${id}: ${index}`);
  return indexes.length === 0 ? '{}' : `{ ${indexes.join(', ')} }`;
}

/** A rule, and its name in the specification. */
function ruleText(name: string): string {
  return `${meaningOf(name).text} (${name} in ${moduleOf(name)}).`;
}

const DIFFERENCES_SHOWN = 6;

function differenceText(differences: readonly SpecDifference[], step: RecordedStep): string[] {
  const shown = shownDifferences(differences);
  const lines = [...new Set(shown.flatMap((each) => differenceLines(each, step)))];
  const left = lines.length - DIFFERENCES_SHOWN;
  if (left <= 0) return lines;
  return [...lines.slice(0, DIFFERENCES_SHOWN), `and ${left} more`];
}

function differenceLines(difference: SpecDifference, { query }: RecordedStep): string[] {
  const { field: name, specification: spec, trace, message } = difference;
  if (message) return messageLines(name, spec, trace);
  if (name === 'log' && spec !== null && trace !== null) return [logLine(spec, trace, query.after)];
  if (name === 'lastApplied') {
    return [
      `lastApplied is ${valueText(trace, null)}, but the state machine is at index ${valueText(spec, null)}`,
    ];
  }
  return [valueLine(name, spec, trace)];
}

/** A line of the form "name: expected x, got y". For two snapshots, it shows only the first field that differs. */
function valueLine(name: string, spec: Value | null, trace: Value | null): string {
  if (!isSnapshot(spec) || !isSnapshot(trace))
    return line(name, valueText(spec, null), valueText(trace, null));
  const key = SNAPSHOT_HEAD.find((each) => field(spec, each) !== field(trace, each));
  if (key === undefined && votersText(spec) !== votersText(trace))
    return line(`${name}.voters`, votersText(spec) ?? 'none', votersText(trace) ?? 'none');
  if (key === undefined)
    return `${name}.data: expected the data for index ${codeText(field(spec, 'lastIncludedIndex'))}, got other data`;
  return valueLine(`${name}.${key}`, field(spec, key), field(trace, key));
}

/** The fields in which two messages of one type differ, or a message that must not be sent. */
function messageLines(name: string, spec: Value | null, trace: Value | null): string[] {
  if (!(trace instanceof Func)) return [];
  const to = `${name} to ${nameOf(field(trace, 'to'))}`;
  if (spec === null) return [`${to}: not allowed with ${messageText(trace)}`];
  return trace.domain.elements.map(nameOf).flatMap((key) => {
    const [right, wrong] = [field(spec, key), field(trace, key)];
    if (right === wrong) return [];
    return [valueLine(`${to}, ${key}`, right, wrong)];
  });
}

/** The first index at which two logs differ. */
function logLine(spec: Value, trace: Value, after: Value): string {
  const { index, right, wrong } = logMismatch(spec, trace, after);
  return line(`log at index ${index}`, right ?? 'none', wrong ?? 'none');
}

function line(name: string, spec: string, trace: string): string {
  return spec === trace ? `${name}: wrong value` : `${name}: expected ${spec}, got ${trace}`;
}

function indented(lines: readonly string[]): string[] {
  return lines.map((each) => `  ${each}`);
}
