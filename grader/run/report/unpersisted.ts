/** Finds the step that lacks a `persist`. The violation often shows up many steps later. */
import type { PersistentState } from '../../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { sameJson } from '../../trace/json.ts';
import {
  diskAfter,
  emptyDisk,
  entryAt,
  firstIndex,
  lastIndex,
  snapshotIndex,
} from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';

/**
 * Finds the earlier steps in which the server that acted last changed something that is still not on its disk.
 *
 * @param verdict - The text of the verdict. If it already names a step, that step is left out.
 * @returns Sentences such as ``Term 3 on s1 is from #22: `handleAppendEntriesResponse` persisted nothing.``
 */
export function unpersisted(events: readonly TraceEvent[], verdict: string): readonly string[] {
  const last = events.at(-1);
  if (last?.kind !== 'step' || last.input.type === 'restart') return [];
  const steps = events.filter((event) => event.kind === 'step' && event.server === last.server);
  return changesOffDisk(steps as readonly StepEvent[], last).flatMap(({ what, step }) => {
    if (step === undefined || step === last || step.input.type === 'restart') return [];
    if (verdict.includes(`#${step.n} `)) return [];
    const persisted = step.effects.some(({ type }) => type === 'persist');
    const fault = persisted ? 'did not persist it' : 'persisted nothing';
    return `${what} on ${nameOf(last.server)} is from #${step.n}: \`${handlerOf(step.input)}\` ${fault}.`;
  });
}

interface ChangeOffDisk {
  readonly what: string;
  /** The step that made the change. */
  readonly step: StepEvent | undefined;
}

function changesOffDisk(
  steps: readonly StepEvent[],
  { state }: StepEvent,
): readonly ChangeOffDisk[] {
  const all = steps.flatMap(({ effects }) => effects);
  const disk = diskAfter(emptyDisk, all);
  const { currentTerm, votedFor } = state;
  const index = firstIndexOffDisk(state, disk);
  const found: ChangeOffDisk[] = [];
  if (currentTerm !== disk.currentTerm) {
    const step = steps.findLast(({ before }) => before?.currentTerm !== currentTerm);
    found.push({ what: `Term ${currentTerm}`, step });
  } else if (votedFor !== null && votedFor !== disk.votedFor) {
    const step = steps.findLast(({ before }) => before?.votedFor !== votedFor);
    found.push({ what: `The vote for ${nameOf(votedFor)}`, step });
  }
  if (index !== null) {
    const step = steps.findLast(({ changedFrom }) => changedFrom !== null && changedFrom <= index);
    found.push({ what: `The entry at index ${index}`, step });
  }
  return found;
}

/** The first index of a log whose entry the disk lacks. */
function firstIndexOffDisk(state: PersistentState, disk: PersistentState): number | null {
  for (let index = firstIndex(state); index <= lastIndex(state); index += 1) {
    if (index > snapshotIndex(disk) && !sameJson(entryAt(state, index), entryAt(disk, index))) {
      return index;
    }
  }
  return null;
}
