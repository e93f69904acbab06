/**
 * Chooses the faulty step of a failed run, for its report, its picture and `debug`. The first of these counts:
 *
 * 1. The step that the specification blames, see `formal/conformance/blame.ts`.
 * 2. The step in which the failure shows, see `symptom.ts`.
 * 3. The last step of the accused server, if the run ends with a broken rule or a crash.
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
import { appendedConfig, CLUSTER_RULES, mayBeAccused } from './judged-step.ts';
import { isHandlerEvent } from './repeat-step.ts';
import { besideOf, pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';
import { isStall, sendsTooMuch, symptomIn } from './symptom.ts';
import { withTermRule } from './term-rule.ts';

export interface SuspectOptions extends Partial<TraceCheckOptions> {
  readonly specification?: OpenSpecification;
}

/** The fields from which a step computes its other parts. */
const SOURCES = ['snapshot', 'log', 'matchIndex'];

/** True if a step of the code can explain the verdict. */
export function isExplainable(ended: RunEnding, events: Recorded['events']): boolean {
  return ['wrong', 'crashed', 'no progress'].includes(ended.verdict) || sendsTooMuch(ended, events);
}

/** Returns `null` if no step stands out. */
export function suspectOf(recorded: Recorded, options: SuspectOptions): SuspectStep | null {
  const suspect = faultyStepIn(recorded, options);
  const completed = (step: SuspectStep): SuspectStep => ({
    ...withTermRule(step),
    hasLayers: isExtended(recorded.run) || recorded.run.slowDisks,
    servers: changedServers(step, recorded),
    appendsConfig: step.event.kind === 'step' && appendedConfig(step.event) !== null,
  });
  return suspect && { ...completed(suspect), second: suspect.second && completed(suspect.second) };
}

function changedServers({ event }: SuspectStep, { run }: Recorded): readonly string[] | undefined {
  if (event.kind !== 'step') return undefined;
  const { servers } = configurationAt(event.state, lastIndex(event.state), run.initial);
  return sameJson(servers.toSorted(), run.initial.toSorted()) ? undefined : servers;
}

function faultyStepIn(
  recorded: Recorded,
  { specification, labs = [], alive }: SuspectOptions,
): SuspectStep | null {
  const { run, events, ended } = recorded;
  if (!ended || !isExplainable(ended, events)) return null;
  const symptom = symptomIn(recorded, ended);
  const isOfCluster = isStall(ended, events) || CLUSTER_RULES.includes(ended.rule?.id ?? '');
  const accusesNobody = ended.server === null && run.servers.length - run.puppets.length > 1;
  const calls = isOfCluster || accusesNobody ? [] : events.filter(isHandlerEvent);
  const last = calls.findLast((call) => mayBeAccused(call, ended));
  const shown = symptom?.event ?? last;
  const spec = run.slowDisks ? null : specification?.();
  const { cause, aside }: SpecBlame = spec ? blameIn(spec, recorded, shown, { labs, alive }) : {};
  const told = (step: ForbiddenStep | undefined): SuspectStep | undefined =>
    step && forbiddenSuspect(step, ended);
  if (cause && cause.event !== shown) {
    // A wrong message does not excuse a step that fails to act on the messages that it got, nor another, accused server.
    const standsAlone = symptom?.remark || !mayBeAccused(cause.event, ended);
    if (symptom && standsAlone && !spoilsState(cause)) return { ...symptom, second: told(cause) };
    return { ...forbiddenSuspect(cause, ended), second: symptom ?? undefined };
  }
  const suspect = sharper(symptom, told(cause)) ?? (last && { event: last, path: null });
  if (suspect === undefined) return null;
  return {
    ...suspect,
    readsOwnFields: suspect.readsOwnFields ?? readsOwnFields(suspect),
    second: told(aside) ?? suspect.second,
  };
}

/** Of two views of one step, that of the specification counts if it names the source or a field of the wrong part. */
function sharper(
  symptom: SuspectStep | null,
  blamed: SuspectStep | undefined,
): SuspectStep | undefined {
  const path = blamed?.path;
  if (!symptom || symptom.remark || symptom.latePersist || !path) return symptom ?? blamed;
  if (symptom.path?.every((key, at) => key === path[at])) return { ...symptom, path };
  // A restart sets every field, so only the specification knows the wrong one.
  return SOURCES.includes(path[1] ?? '') || symptom.event.input.type === 'restart'
    ? blamed
    : symptom;
}

function forbiddenSuspect(forbidden: ForbiddenStep, ended: RunEnding): SuspectStep {
  const { event, disk } = forbidden;
  const unlessTold = (text: string | null): string | undefined =>
    text === null || ended.text.includes(text) ? undefined : text;
  const mistake = mistakeIn(forbidden);
  if (mistake === null)
    return { event, path: disk ? pathOf('persist.type', event) : null, remark: unlessTold(disk) };
  const { part, to, text } = mistake;
  const remark = unlessTold(`${nameOf(event.server)} ${text}`);
  const [path, [owner, field = '']] = [pathOf(part, event, to), part.split('.')];
  // A new lastApplied may be right, and its effects missing.
  if (path !== null && field === 'lastApplied') return { event, path: null, remark, beside: field };
  if (path !== null || owner !== 'state') return { event, path, remark };
  return { event, path: [owner, field], remark, isOmission: true, beside: besideOf(field, event) };
}

/** False if the suspect already is the step that wrote a wrong value, or if only its `persist` is wrong. */
function readsOwnFields({ event, hasNoDecision, latePersist }: SuspectStep): boolean {
  return !(hasNoDecision || latePersist || event.input.type === 'restart');
}
