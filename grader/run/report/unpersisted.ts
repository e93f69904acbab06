/** Finds the step that lacks a `persist`. The violation often shows up many steps later. */
import type { PersistentState } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import { diskAfter, emptyDisk } from '../../trace/log.ts';

type DiskField = keyof PersistentState;

const FIELDS: readonly DiskField[] = ['currentTerm', 'votedFor', 'snapshot', 'log'];

/** The first field of a state that differs from the disk. */
export function fieldOffDisk(state: PersistentState, disk: PersistentState): DiskField | undefined {
  return FIELDS.find((field) => !sameJson(disk[field], state[field]));
}

/** A field that is not on the disk after the last step, and the step of that server which last changed it. */
export function unpersistedChange(
  all: readonly StepEvent[],
): { readonly field: DiskField; readonly event: StepEvent } | undefined {
  const last = all.at(-1);
  const steps = all.filter(({ server }) => server === last?.server);
  const effects = steps.flatMap((step) => step.effects);
  const field = last && fieldOffDisk(last.state, diskAfter(emptyDisk, effects));
  if (field === undefined) return undefined;
  const event = steps.findLast(({ before, state }) => !sameJson(before?.[field], state[field]));
  return event && { field, event };
}
