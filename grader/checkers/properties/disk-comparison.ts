/** Compares a server's state with its disk, for `durability.ts`. */
import type { PersistentState } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import {
  entryAt,
  firstIndex,
  lastIndex,
  snapshotIndex,
  termAt,
  unknownTerm,
} from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry } from '../entry.ts';
import { type LocatedFault, located, type WrongPart } from '../property.ts';

export const DUMMY_ADVICE =
  'The persisted log has one entry too many, at its start. Do not persist a dummy entry.';

/** The advice for a dummy entry in the state. */
export const DUMMY_IN_STATE =
  'Start with an empty log instead. Entry i is then at position i - 1, and index 0 has term 0 without an entry';

/** The advice for a dummy entry on the disk. */
export const DUMMY_ON_DISK = 'Persist the log as it is in the state, without that entry';

/** True if a log begins with an entry of term 0. No leader has that term, so the entry is a dummy. */
export function startsWithDummy({ log }: PersistentState): boolean {
  return log[0]?.term === 0;
}

/** The part of a step that a report blames if the disk has a dummy entry: the `persist` effect. */
export const PERSIST: WrongPart = { part: 'persist.type' };

/** `no vote in term 3` or `a vote for s2 in term 3`. */
export function showVote({ votedFor, currentTerm }: PersistentState): string {
  return `${votedFor === null ? 'no vote' : `a vote for ${nameOf(votedFor)}`} in term ${currentTerm}`;
}

/**
 * Returns the first index up to `through` whose entry is in the state after the step, but not on the disk; `null` if
 * the disk has them all.
 *
 * Logs that share an entry are identical up to it (Log Matching). So it is enough to compare the entries that this step
 * changed, and the last one.
 */
export function firstUnstoredIndex(
  event: StepEvent,
  disk: PersistentState,
  through: number,
): number | null {
  const { state } = event;
  if (disk.log === state.log && disk.snapshot === state.snapshot) return null;
  const end = Math.min(through, lastIndex(state));
  if (lastIndex(disk) < end) return lastIndex(disk) + 1;
  const start = Math.min(event.changedFrom ?? end, end);
  for (let index = start; index <= end; index += 1) {
    const term = termAt(state, index);
    const onDisk = termAt(disk, index);
    if (term !== unknownTerm && onDisk !== unknownTerm && term !== onDisk) return index;
  }
  return null;
}

/**
 * True if the disk has the server's log with one more entry at its start. Many Rafts keep such a dummy entry at index
 * 0, with term 0 or the term of the snapshot. The contract has none, so the report gives special advice.
 */
export function hasDummyEntry(disk: PersistentState, state: PersistentState): boolean {
  const [dummy, ...rest] = disk.log;
  const isDummy = dummy?.term === 0 || dummy?.term === (disk.snapshot?.lastIncludedTerm ?? 0);
  return isDummy && snapshotIndex(disk) === snapshotIndex(state) && sameJson(rest, state.log);
}

/** Finds a restart whose state lacks the term or the vote on the disk, or has another snapshot or log. */
export function forgottenAtRestart(
  { server, state }: StepEvent,
  disk: PersistentState,
): string | LocatedFault | null {
  const wrong = (now: string, kept: string) =>
    `${nameOf(server)} restarted with ${now}, but its disk has ${kept}`;
  if (state.currentTerm < disk.currentTerm) {
    return wrong(`term ${state.currentTerm}`, `term ${disk.currentTerm}`);
  }
  const sameTerm = state.currentTerm === disk.currentTerm;
  if (sameTerm && disk.votedFor !== null && state.votedFor !== disk.votedFor) {
    return wrong(showVote(state), showVote(disk));
  }
  if (snapshotIndex(state) !== snapshotIndex(disk))
    return wrong(showSnapshot(state), showSnapshot(disk));
  if (state.log === disk.log) return null;
  const end = Math.max(lastIndex(state), lastIndex(disk));
  for (let index = firstIndex(disk); index <= end; index += 1) {
    const inState = entryAt(state, index);
    const onDisk = entryAt(disk, index);
    if (inState !== undefined && onDisk !== undefined && sameEntry(inState, onDisk)) continue;
    const text = wrong(`${showEntry(inState)} at index ${index}`, `${showEntry(onDisk)} there`);
    // No leader has term 0, so an entry of that term is a dummy.
    if (inState?.term === 0)
      return `${text}. Its log has one entry too many. Keep no dummy entry in the state.`;
    if (onDisk?.term === 0 && hasDummyEntry(disk, state))
      return located(`${text}. ${DUMMY_ADVICE}`, PERSIST);
    return text;
  }
  return null;
}

function showSnapshot(state: PersistentState): string {
  return state.snapshot === null ? 'no snapshot' : `a snapshot up to index ${snapshotIndex(state)}`;
}
