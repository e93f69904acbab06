/**
 * Finds the faulty step when a server has broken the rule `durability`: it sent a message, although its disk lacked a
 * term, a vote or entries. The mistake is often earlier than that message, in the step that changed the field.
 */
import type { Effect, PersistentState } from '../../skeleton/contract/index.ts';
import { fieldOffDisk, unpersistedChange } from '../run/report/unpersisted.ts';
import type { StepEvent } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import { diskAfter, emptyDisk } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';

/** Blames the last `persist` of the server that took the step `last`, or that step if the server never persisted. */
export function lastPersistIn(steps: readonly StepEvent[], last: StepEvent): SuspectStep {
  const persistIn = ({ effects }: StepEvent): number =>
    effects.findLastIndex(({ type }) => type === 'persist');
  const event = steps.findLast((step) => step.server === last.server && persistIn(step) >= 0);
  return event ? { event, path: ['effects', `${persistIn(event)}`] } : { event: last, path: null };
}

/**
 * Finds the step behind the violation in the step `last`. There are three cases, in this order:
 *
 * 1. A `persist` of `last` undoes a term or a vote that was on the disk.
 * 2. A step changed a field that is still not on the disk.
 * 3. The field is on the disk now, but `last` sent its message before the `persist`.
 */
export function unpersistedIn(all: readonly StepEvent[], last: StepEvent): SuspectStep {
  const steps = all.filter(({ server }) => server === last.server);
  // The disk just before the effect with the index `at` of a step.
  const diskBefore = (step: StepEvent, at: number): PersistentState =>
    diskAfter(
      emptyDisk,
      steps.flatMap(({ n, effects }) => {
        if (n > step.n) return [];
        return n === step.n ? effects.slice(0, at) : effects;
      }),
    );
  const blameOutdatedPersist = (
    event: StepEvent,
    at: number,
    lacks: keyof PersistentState,
  ): SuspectStep => {
    const effect = event.effects[at];
    const stored = effect?.type === 'persist' ? effect.state[lacks] : undefined;
    const what = sameJson(stored, event.before?.[lacks])
      ? `an outdated ${lacks}`
      : `another ${lacks} than its new state has`;
    const remark = `${nameOf(event.server)} persisted ${what}`;
    // A `persist` holds only fields of the contract, so the fields that the student has added cannot be the cause.
    return { event, path: ['effects', `${at}`], remark, readsOwnFields: false };
  };
  const isPersist = ({ type }: Effect): boolean => type === 'persist';

  // Case 1: a `persist` undoes a term or a vote.
  const undoing = last.effects.findIndex(
    (one, at) => isPersist(one) && undoneField(diskBefore(last, at), diskBefore(last, at + 1)),
  );
  if (undoing >= 0) {
    const lacks = fieldOffDisk(last.state, diskBefore(last, undoing + 1));
    if (lacks) return blameOutdatedPersist(last, undoing, lacks);
    // The `persist` has stored the state faithfully, so blame the step that put the wrong value into the state.
    const field = undoneField(diskBefore(last, undoing), last.state) ?? '';
    // `pathOf` returns `null` for a step that has not changed the field.
    const event = steps.findLast((step) => pathOf(`state.${field}`, step)) ?? last;
    return { event, path: ['state', field] };
  }

  // Case 2: a change is not on the disk.
  const { field, event } = unpersistedChange(steps) ?? {};
  if (event && field) {
    const at = event.effects.findLastIndex(isPersist);
    // If the step has a `persist`, it lacks the change, and so has stored an outdated state. The exception is a `persist`
    // that stores a new term: that one is correct, and the step lacks a second one.
    const isOutdated =
      at >= 0 && diskBefore(event, at).currentTerm === diskBefore(event, at + 1).currentTerm;
    if (isOutdated) return blameOutdatedPersist(event, at, field);
    // Below, `beside` asks for the lines that assign the field, because the missing code belongs next to them.
    if (event.before === null) {
      const remark = `${nameOf(event.server)} restarted with another ${field} than its disk has`;
      return { event, path: null, remark, beside: field };
    }
    const remark = `${nameOf(event.server)} changed its ${field}, but did not persist it afterwards`;
    return { event, path: null, remark, beside: field, skipped: 'persist' };
  }

  // Case 3: the message came before the `persist`.
  const sent = last.effects.findIndex(({ type }) => type === 'send');
  if (sent < 0) return { event: last, path: null };
  const stored = last.effects.findLastIndex(isPersist);
  const latePersist = stored > sent ? ['effects', `${stored}`] : undefined;
  return { event: last, path: ['effects', `${sent}`], latePersist };
}

/**
 * Returns `currentTerm` if `next` has a lower term than the disk, and `votedFor` if it changes a vote within a term.
 */
function undoneField(disk: PersistentState, next: PersistentState): string | undefined {
  if (next.currentTerm < disk.currentTerm) return 'currentTerm';
  const keepsVote = disk.votedFor === null || next.votedFor === disk.votedFor;
  return next.currentTerm > disk.currentTerm || keepsVote ? undefined : 'votedFor';
}
