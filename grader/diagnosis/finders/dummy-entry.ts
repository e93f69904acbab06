/**
 * Finds a dummy entry at the start of a log, as in MIT's lab. It shifts every index by one, so code that is correct for
 * such a log then breaks rules. The step that made the entry is the mistake, and a report begins with it.
 */
import {
  DUMMY_IN_STATE,
  DUMMY_ON_DISK,
  hasDummyEntry,
  startsWithDummy,
} from '../../checkers/properties/disk-comparison.ts';
import {
  type FaultEvent,
  INVALID_PATH,
  type RunEnding,
  type StepEvent,
} from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import type { Recorded } from '../../trace/lines.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { HandlerEvent } from '../repeat-step.ts';
import type { SuspectStep } from '../suspect-step.ts';

/** Returns the step that made a dummy entry, if that entry can explain the failure. */
export function dummyEntryIn({ events }: Recorded, ended: RunEnding): SuspectStep | null {
  const steps = events.filter((event) => event.kind === 'step');
  const last = events.at(-1);
  if (last?.kind === 'fault' && isMalformedDummy(last, steps)) {
    const remark = `${nameOf(last.server)} had an entry before it got any. If that is a dummy entry, leave it out. ${DUMMY_IN_STATE}`;
    return { ...blame(last, ['state', 'log']), remark };
  }
  const isAboutDummy = ended.rule?.id === 'no-dummy-entry';
  const start = steps.find((step) => step.before === null && startsWithDummy(step.state));
  const persisting = steps.find((step) => dummyPersistIn(step) >= 0);
  // A server that has loaded the entry from its disk has not made it.
  if (start !== undefined && start.n <= (persisting?.n ?? Infinity)) {
    const remark = `${nameOf(start.server)} started with a dummy entry in its log. ${DUMMY_IN_STATE}`;
    return { ...blame(start, ['state', 'log']), remark: isAboutDummy ? undefined : remark };
  }
  // The disk matters only to a server that reads it again.
  if (persisting === undefined || (start === undefined && !isAboutDummy)) return null;
  const remark = `${nameOf(persisting.server)} persisted a dummy entry before its log. ${DUMMY_ON_DISK}`;
  const path = ['effects', `${dummyPersistIn(persisting)}`, 'state', 'log'];
  return { ...blame(persisting, path), remark: isAboutDummy ? undefined : remark };
}

/** True if the first start of a server has failed on the first entry of its log, as it does on `{ term: -1 }`. */
function isMalformedDummy(fault: FaultEvent, steps: readonly StepEvent[]): boolean {
  const isFirstStart = !steps.some(({ server }) => server === fault.server);
  return isFirstStart && sameJson(fault[INVALID_PATH]?.slice(0, 3), ['state', 'log', '0']);
}

function blame(event: HandlerEvent, path: readonly string[]): SuspectStep {
  return { event, path, hasNoDecision: true, readsOwnFields: false };
}

/** The index of the step's `persist` that has one more entry than its state; -1 if there is none. */
function dummyPersistIn({ state, effects }: StepEvent): number {
  return effects.findIndex(
    (one) =>
      one.type === 'persist' && startsWithDummy(one.state) && hasDummyEntry(one.state, state),
  );
}
