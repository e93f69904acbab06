/** Finds the step that breaks a rule or crashes, and the part of its result that the verdict is about. */
import { wholeRuleOf } from '../checkers/index.ts';
import type { WrongPart } from '../checkers/property.ts';
import { wrongPartIn } from '../checkers/wrong-part.ts';
import { fieldWith, holderOf, isReleased } from '../run/report/writes.ts';
import type { Recording } from '../run/verdict.ts';
import { type FaultEvent, INVALID_PATH, type RunEnding, type StepEvent } from '../trace/event.ts';
import { nameOf } from '../trace/server-name.ts';
import { mayBeAccused } from './judged-step.ts';
import { isHandlerEvent } from './repeat-step.ts';
import { BESIDE, CONDITIONS, kindOfEffect, PARTS, pathOf } from './rule-parts.ts';
import type { StepPath } from './step-code.ts';
import type { SuspectStep } from './suspect-step.ts';
import { lastPersistIn, unpersistedIn } from './unpersisted-step.ts';
import { dueSnapshot, staleNextIndex, type WrongValue, wrongValueBefore } from './wrong-value.ts';

/**
 * Finds the faulty step of a run that ended with a broken property or a crash. Returns `null` for other verdicts, and
 * if nothing more is known than that the last step failed.
 */
export function violationIn(recording: Recording, ended: RunEnding): SuspectStep | null {
  if (!['wrong', 'crashed'].includes(ended.verdict)) return null;
  const rule = wholeRuleOf(ended.rule?.id ?? '');
  const wrong = wrongPartIn(recording.run, recording.events, rule);
  const found = failedStepIn(recording, rule, wrong);
  if (!found || !mayBeAccused(found.event, ended)) return null;
  const hasDetails = found.path || found.remark || found.event.kind === 'fault';
  if (!hasDetails) return null;
  return blameHolderInstead(found, recording, wrong);
}

/**
 * Blames an earlier step if it has left a wrong value, and otherwise a part of the last step, which depends on the
 * rule.
 *
 * @param rule - Empty for a crash.
 * @param wrong - The part or the message that the checker has named.
 */
function failedStepIn(recording: Recording, rule: string, wrong: WrongPart): SuspectStep | null {
  const { events } = recording;
  const steps = events.filter((event) => event.kind === 'step');
  const event = events.findLast(isHandlerEvent);
  if (event === undefined) return null;
  const invalid = event.kind === 'fault' ? (event[INVALID_PATH] ?? null) : null;
  const earlier = wrongValueBefore(event, steps, { rule, invalid });
  if (earlier !== null) return blameWrongValue(earlier);
  if (event.kind === 'fault') return blameFault(event, steps, invalid);
  if (wrong.part === 'persist.type') return lastPersistIn(steps, event);
  if (rule === 'durability' && recording.run.slowDisks)
    return { event, path: pathTo(event, wrong) };
  if (rule === 'durability') return unpersistedIn(steps, event);
  if (rule === '') return { event, path: strayMessage(event, recording) };
  if (rule === 'message-term') return { event, path: messageWithOtherTerm(event) };
  if (rule === 'only-leaders-append' && isStillCandidate(event)) {
    const remark = `${nameOf(event.server)} began to lead, but left its role at candidate`;
    return { event, path: null, remark, beside: 'nextIndex' };
  }
  // Within a term, nothing may clear a vote before the next one is granted.
  const overwritten =
    rule === 'one-vote-per-term' && !pathOf('state.currentTerm', event) ? 'votedFor' : undefined;
  const parts = [wrong.part ?? [], PARTS[rule] ?? []].flat();
  const paths = parts.map((part) => pathOf(part, event, wrong.message?.to));
  return {
    event,
    path: paths.find((path) => path !== null) ?? pathTo(event, wrong),
    condition: CONDITIONS[rule],
    overwritten,
  };
}

/** Points at the assignment of a wrong value, or else at the place beside which code is missing. */
function blameWrongValue({ step, field, text, isSet }: WrongValue): SuspectStep {
  const remark = `${nameOf(step.server)} ${text}`;
  // If the step has rightly changed the field, the missing code belongs beside that change.
  const isRightlyChanged = !isSet && pathOf(`state.${field}`, step) !== null;
  return {
    event: step,
    path: isSet ? ['state', field] : null,
    remark,
    hasNoDecision: isSet,
    beside: isRightlyChanged ? field : BESIDE[field],
  };
}

/**
 * Blames a call that threw or returned invalid data, with a remark if its server's `nextIndex` explains that.
 *
 * @param invalid - The path to the invalid part of the result; `null` if there is none.
 */
function blameFault(
  event: FaultEvent,
  steps: readonly StepEvent[],
  invalid: StepPath | null,
): SuspectStep {
  const stale = staleNextIndex(event, steps);
  if (stale === null)
    return { event, path: invalid, remark: invalid ? undefined : dueSnapshot(event, steps) };
  return {
    event,
    path: null,
    remark: `${nameOf(event.server)} ${stale}`,
    beside: 'role',
    condition: /nextIndex/i,
    hasNoDecision: true,
  };
}

/** True if a candidate has set up a leader's indexes. */
function isStillCandidate(event: StepEvent): boolean {
  return event.state.role === 'candidate' && pathOf('state.nextIndex', event) !== null;
}

/** The message to a server that does not exist. */
function strayMessage({ effects }: StepEvent, { run }: Recording): StepPath | null {
  const at = effects.findIndex(
    (effect) =>
      effect.type === 'send' && ![...run.servers, ...run.puppets].includes(effect.message.to),
  );
  return at < 0 ? null : ['effects', `${at}`, 'message', 'to'];
}

/** The first message that does not have the server's term. */
function messageWithOtherTerm({ effects, state }: StepEvent): StepPath | null {
  const at = effects.findIndex(
    (one) => one.type === 'send' && one.message.term !== state.currentTerm,
  );
  return at < 0 ? null : ['effects', `${at}`, 'message', 'term'];
}

/** The path to the part or the message that the checker has named. */
function pathTo(event: StepEvent, { part, message }: WrongPart): StepPath | null {
  if (part !== undefined) return pathOf(part, event);
  const at = event.effects.findIndex((one) => one.type === 'send' && one.message === message);
  return at < 0 ? null : ['effects', `${at}`];
}

/**
 * In lab 2H, a server holds a message in its state until a write is done. If the suspect only sent such a message, this
 * returns the earlier step that made it. Otherwise it returns the suspect.
 */
function blameHolderInstead(
  suspect: SuspectStep,
  { events }: Recording,
  wrong: WrongPart,
): SuspectStep {
  const { event: sender, path } = suspect;
  if (sender.kind !== 'step' || path?.[0] !== 'effects') return suspect;
  const effect = sender.effects[Number(path[1])];
  if (effect?.type !== 'send') return suspect;
  const isOnlyOfItsKind = sender.effects.every(
    (one) => one === effect || kindOfEffect(one) !== kindOfEffect(effect),
  );
  // If the checker has named no message, the effect counts only if no other could be meant.
  const message = wrong.message ?? (isOnlyOfItsKind ? effect.message : undefined);
  if (message === undefined || !isReleased(message, sender)) return suspect;
  const event = holderOf(message, sender, events) ?? sender;
  const field = fieldWith(message, event.state);
  const remark = `${nameOf(event.server)} made and held the ${message.type} that #${sender.n} sent. Either step can be wrong`;
  return { event, path: ['state', field], remark, hasNoDecision: true, other: sender };
}
