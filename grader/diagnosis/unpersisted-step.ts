/** Finds the step behind a disk that lacks what its server has promised. */
import type { Effect, PersistentState } from '../../skeleton/contract/index.ts';
import { fieldOffDisk, unpersistedChange } from '../run/report/unpersisted.ts';
import type { StepEvent } from '../trace/event.ts';
import { diskAfter, emptyDisk } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';

/** The last `persist` of a step's server. */
export function lastPersistIn(steps: readonly StepEvent[], last: StepEvent): SuspectStep {
  const persistIn = ({ effects }: StepEvent): number =>
    effects.findLastIndex(({ type }) => type === 'persist');
  const event = steps.findLast((step) => step.server === last.server && persistIn(step) >= 0);
  return event ? { event, path: ['effects', `${persistIn(event)}`] } : { event: last, path: null };
}

/**
 * The `persist` that takes a promise back, or else the step that changed a field which is still not on the disk. If the
 * field got there too late, the first message and the last `persist`.
 */
export function unpersistedIn(all: readonly StepEvent[], last: StepEvent): SuspectStep {
  const steps = all.filter(({ server }) => server === last.server);
  const diskBefore = (step: StepEvent, at: number): PersistentState =>
    diskAfter(
      emptyDisk,
      steps.flatMap(({ n, effects }) =>
        n < step.n ? effects : n === step.n ? effects.slice(0, at) : [],
      ),
    );
  const outdated = (event: StepEvent, at: number, lacks: string): SuspectStep => {
    const remark = `${nameOf(event.server)} persisted an outdated ${lacks}`;
    return { event, path: ['effects', `${at}`], remark, readsOwnFields: false };
  };
  const isPersist = ({ type }: Effect): boolean => type === 'persist';
  const back = last.effects.findIndex(
    (one, at) => isPersist(one) && takenBack(diskBefore(last, at), diskBefore(last, at + 1)),
  );
  if (back >= 0) {
    const lacks = fieldOffDisk(last.state, diskBefore(last, back + 1));
    if (lacks) return outdated(last, back, lacks);
    // A `persist` that has the whole state is correct, even if that state is wrong.
    const field = takenBack(diskBefore(last, back), last.state) ?? '';
    const event = steps.findLast((step) => pathOf(`state.${field}`, step)) ?? last;
    return { event, path: ['state', field] };
  }
  const { field, event } = unpersistedChange(steps) ?? {};
  if (event && field) {
    const at = event.effects.findLastIndex(isPersist);
    // A `persist` that stores a new term is correct, even if a second one is missing.
    const isEarly =
      at >= 0 && diskBefore(event, at).currentTerm === diskBefore(event, at + 1).currentTerm;
    if (isEarly) return outdated(event, at, field);
    if (event.before === null) {
      const remark = `${nameOf(event.server)} did not load its ${field} from the disk`;
      return { event, path: null, remark, beside: field };
    }
    const remark = `${nameOf(event.server)} changed its ${field}, but did not persist it afterwards`;
    return { event, path: null, remark, beside: field, skipped: 'persist' };
  }
  const sent = last.effects.findIndex(({ type }) => type === 'send');
  if (sent < 0) return { event: last, path: null };
  const stored = last.effects.findLastIndex(isPersist);
  const latePersist = stored > sent ? ['effects', `${stored}`] : undefined;
  return { event: last, path: ['effects', `${sent}`], latePersist };
}

/** The field in which a `persist` takes back a term or a vote. */
function takenBack(disk: PersistentState, next: PersistentState): string | undefined {
  if (next.currentTerm < disk.currentTerm) return 'currentTerm';
  const keepsVote = disk.votedFor === null || next.votedFor === disk.votedFor;
  return next.currentTerm > disk.currentTerm || keepsVote ? undefined : 'votedFor';
}
