/**
 * Chooses the faulty step of a failed run, for its report, its picture and `debug`. The first of these counts:
 *
 * 1. The step that made a dummy entry, see `finders/dummy-entry.ts`.
 * 2. The step that the specification blames, see `formal/conformance/blame.ts`.
 * 3. The step in which the failure shows, see `symptom.ts`.
 * 4. The last step of the accused server, if the run ends with a broken rule or a crash.
 */

import { configurationAt } from '../checkers/servers.ts';
import { blameIn, type SpecBlame, spoilsState } from '../formal/conformance/blame.ts';
import { mistakeIn } from '../formal/conformance/mistake.ts';
import type { OpenSpecification } from '../formal/conformance/spec-query.ts';
import type { ForbiddenStep, TraceCheckOptions } from '../formal/conformance/trace-check.ts';
import { isExtended } from '../trace/administrator.ts';
import type { RunEnding } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import type { Recorded } from '../trace/lines.ts';
import { lastIndex } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { dummyEntryIn } from './finders/dummy-entry.ts';
import { appendedConfig, CLUSTER_RULES, mayBeAccused } from './judged-step.ts';
import { isHandlerEvent } from './repeat-step.ts';
import { besideOf, pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';
import { isStall, sendsTooMuch, symptomIn } from './symptom.ts';
import { noteMissingAssignment } from './term-rule.ts';

export interface SuspectOptions extends Partial<TraceCheckOptions> {
  readonly specification?: OpenSpecification;
}

/** The fields from which a step computes its other parts. If one is wrong, other wrong parts follow from it. */
const SOURCES = ['snapshot', 'log', 'matchIndex'];

/** True if a step of the code can explain the verdict. */
export function isExplainable(ended: RunEnding, events: Recorded['events']): boolean {
  return ['wrong', 'crashed', 'no progress'].includes(ended.verdict) || sendsTooMuch(ended, events);
}

/** Chooses the faulty step, and adds the facts that `pointers.ts` needs. Returns `null` if no step stands out. */
export function suspectOf(recorded: Recorded, options: SuspectOptions): SuspectStep | null {
  const suspect = faultyStepIn(recorded, options);
  const completed = (step: SuspectStep): SuspectStep => ({
    ...noteMissingAssignment(step),
    hasLayers: isExtended(recorded.run) || recorded.run.slowDisks,
    servers: changedServers(step, recorded),
    appendsConfig: step.event.kind === 'step' && appendedConfig(step.event) !== null,
  });
  return suspect && { ...completed(suspect), second: suspect.second && completed(suspect.second) };
}

/** The servers of the newest configuration in the step's log; `undefined` if they are still the initial ones. */
function changedServers({ event }: SuspectStep, { run }: Recorded): readonly string[] | undefined {
  if (event.kind !== 'step') return undefined;
  const { servers } = configurationAt(event.state, lastIndex(event.state), run.initial);
  return sameJson(servers.toSorted(), run.initial.toSorted()) ? undefined : servers;
}

function faultyStepIn(
  recorded: Recorded,
  { specification, labs = [], lab, alive }: SuspectOptions,
): SuspectStep | null {
  const { run, events, ended } = recorded;
  if (!ended || !isExplainable(ended, events)) return null;
  const dummy = dummyEntryIn(recorded, ended);
  if (dummy !== null) return dummy;
  const symptom = symptomIn(recorded, ended);
  const isOfCluster = isStall(ended, events) || CLUSTER_RULES.includes(ended.rule?.id ?? '');
  // If only one server runs the submission, that server is at fault, even if the verdict names none.
  const realServers = run.servers.length - run.puppets.length;
  const accusesNobody = ended.server === null && realServers > 1;
  const calls = isOfCluster || accusesNobody ? [] : events.filter(isHandlerEvent);
  const last = calls.findLast((call) => mayBeAccused(call, ended));
  const symptomEvent = symptom?.event ?? last;
  // The specification does not model the slow disks of lab 2H. `cause` is the forbidden step that explains the failure,
  // and `aside` is an earlier forbidden step that does not.
  const spec = run.slowDisks ? null : specification?.();
  const { cause, aside }: SpecBlame = spec
    ? blameIn(spec, recorded, symptomEvent, { labs, lab, alive })
    : {};
  const asSuspect = (step: ForbiddenStep | undefined): SuspectStep | undefined =>
    step && forbiddenSuspect(step, ended);
  if (cause && cause.event !== symptomEvent) {
    // The specification blames an earlier step. That step comes first, unless it only sent a wrong message, and the
    // symptom is a mistake by itself: it has a remark of its own, or the verdict accuses another server than the
    // sender.
    const standsAlone = symptom?.remark || !mayBeAccused(cause.event, ended);
    if (symptom && standsAlone && !spoilsState(cause))
      return { ...symptom, second: asSuspect(cause) };
    return { ...forbiddenSuspect(cause, ended), second: symptom ?? undefined };
  }
  const suspect = morePrecise(symptom, asSuspect(cause)) ?? (last && { event: last, path: null });
  if (suspect === undefined) return null;
  if (aside && cause && buildsOn(cause, aside))
    return { ...forbiddenSuspect(aside, ended), second: suspect };
  return {
    ...suspect,
    readsOwnFields: suspect.readsOwnFields ?? readsOwnFields(suspect),
    second: asSuspect(aside) ?? suspect.second,
  };
}

/**
 * True if a step began with a log or a snapshot that an earlier step of its server had got wrong. Code that is correct
 * for the right log can then take a forbidden step, so the earlier one comes first.
 */
function buildsOn({ event: later }: ForbiddenStep, { event, differences }: ForbiddenStep): boolean {
  const isStillWrong = (field: 'log' | 'snapshot'): boolean =>
    differences.some((one) => one.field === field) &&
    sameJson(event.state[field], later.before?.[field]);
  return event.server === later.server && (isStillWrong('log') || isStillWrong('snapshot'));
}

/**
 * Chooses between two descriptions of the same step. The symptom's counts, unless the specification knows more: a field
 * inside the symptom's wrong part, or one of the {@link SOURCES}.
 */
function morePrecise(
  symptom: SuspectStep | null,
  blamed: SuspectStep | undefined,
): SuspectStep | undefined {
  const path = blamed?.path;
  if (!symptom || symptom.remark || symptom.latePersist || !path) return symptom ?? blamed;
  const isInsideSymptom = symptom.path?.every((key, at) => key === path[at]);
  if (isInsideSymptom) return { ...symptom, path };
  // A restart sets every field, so only the specification knows the wrong one.
  return SOURCES.includes(path[1] ?? '') || symptom.event.input.type === 'restart'
    ? blamed
    : symptom;
}

/** Turns a step that the specification forbids into a suspect. It gets no remark that the verdict already has. */
function forbiddenSuspect(forbidden: ForbiddenStep, ended: RunEnding): SuspectStep {
  const { event, disk } = forbidden;
  const unlessTold = (text: string | null): string | undefined =>
    text === null || ended.text.includes(text) ? undefined : text;
  const mistake = mistakeIn(forbidden);
  if (mistake === null)
    return { event, path: disk ? pathOf('persist.type', event) : null, remark: unlessTold(disk) };
  const { part, to, text } = mistake;
  const remark = unlessTold(`${nameOf(event.server)} ${text}`);
  const path = pathOf(part, event, to);
  const [owner, field = ''] = part.split('.');
  // If lastApplied has changed, its value may be right, and the `apply` effects may be missing.
  if (path !== null && field === 'lastApplied') return { event, path: null, remark, beside: field };
  if (path !== null || owner !== 'state') return { event, path, remark };
  // The step has kept a field of the state that it had to change.
  return { event, path: [owner, field], remark, isOmission: true, beside: besideOf(field, event) };
}

/**
 * True if the report should look at the fields that the student has added to the state. They cannot be the cause if the
 * suspect itself wrote the wrong value, if only the order of its effects is wrong, or at a restart.
 */
function readsOwnFields({ event, hasNoDecision, latePersist }: SuspectStep): boolean {
  return !(hasNoDecision || latePersist || event.input.type === 'restart');
}
