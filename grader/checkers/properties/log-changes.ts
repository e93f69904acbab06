/**
 * The permitted changes to a log.
 *
 * Paper §5.3, Figure 2 "AppendEntries RPC, receiver 1–4", Figure 13 "receiver 6–7". A late heartbeat reaches a follower
 * that has stored more entries since. If the follower truncates its log to match the heartbeat, it loses an entry that
 * it has acknowledged and that may be committed.
 */
import type {
  AppendEntriesRequest,
  InstallSnapshotRequest,
  ServerState,
} from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import {
  entryAt,
  lastIndex,
  matches,
  snapshotIndex,
  termAt,
  unknownTerm,
} from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { sameEntry, showEntry, showLast, showTerm } from '../entry.ts';
import { needs } from '../event-mask.ts';
import type { Fault, Property } from '../property.ts';
import { actedAsLeader, firstChange } from '../servers.ts';
import { describeBeforeAndAfter, hasAdded, hasDeleted } from './changed-entries.ts';

/**
 * Paper §5.3, Figure 3. A leader overwrites index 2. Now the cluster has two commands with the same index and term:
 * followers that already copied the entry have the old one, and the others get the new one.
 *
 * Compares two states of the same leader in the same term. Entries that a snapshot replaces do not count as deleted.
 */
export const leaderAppendOnly: Property = {
  id: 'leader-append-only',
  sentence: 'A leader never overwrites or deletes entries in its log; it only appends new entries.',
  paper: '§5.3, Figure 3',
  caps: true,
  reason:
    'Followers keep the old entry, which may be committed, while the leader gives its index and term to another command.',
  needs: needs.log,
  watch: () => (event) => {
    if (event.kind !== 'step' || event.changedFrom === null) return null;
    const { before, state, changedFrom, server } = event;
    if (before === null || before.role !== 'leader' || state.role !== 'leader') return null;
    if (before.currentTerm !== state.currentTerm || changedFrom > lastIndex(before)) return null;
    const leader = `${nameOf(server)}, leader of term ${state.currentTerm},`;
    const isGone = hasDeleted(before, state, changedFrom);
    if (isGone && changedFrom > lastIndex(state))
      return `${leader} deleted its entry at index ${changedFrom}`;
    if (isGone && hasAdded(before, state, changedFrom))
      return `${leader} overwrote its entry at index ${changedFrom}`;
    return `${leader} changed its log. ${describeBeforeAndAfter(before, state, changedFrom)}`;
  },
};

/** Judges the change itself, whatever the server replies. Restarts are left to `durability`. */
export const logChanges: Property = {
  id: 'log-changes',
  sentence:
    'A leader only appends entries of its own term. A follower deletes entries only from the first conflict onward, and appends only entries that the leader sent.',
  paper: '§5.3, Figure 2 "AppendEntries RPC, receiver 1–4", Figure 13',
  caps: true,
  reason:
    'A deleted entry may already count toward a commit, so a later leader can lack it. A wrong entry from a request is applied. Conflicting entries behind a snapshot break Log Matching, although no run is known in which they lose data.',
  needs: needs.log | needs.install,
  watch: () => (event) => {
    if (event.kind !== 'step') return null;
    const { before, input } = event;
    const message = input.type === 'deliver' ? input.message : null;
    if (before === null) return null;
    // A new snapshot is judged even if the entries after it are unchanged, because keeping them can be the mistake.
    if (event.changedFrom === null) {
      const isOffered = message?.type === 'InstallSnapshotRequest';
      if (!isOffered || sameJson(before.snapshot, event.state.snapshot)) return null;
    }
    if (message?.type === 'AppendEntriesRequest')
      return wrongChangeByAppend(event, before, message);
    if (message?.type === 'InstallSnapshotRequest')
      return inWordsOf(INSTALLING, wrongChangeBySnapshot(event, before, message));
    const fault = wrongOwnChange(event, before);
    return input.type === 'takeSnapshot' ? inWordsOf(COMPACTING, fault) : fault;
  },
};

const COMPACTING = {
  sentence:
    'A snapshot replaces exactly the entries up to its last index. All later entries stay in the log, and keep their indexes.',
  paper: '§7, Figure 12',
};

const INSTALLING = {
  sentence:
    'Only a snapshot from the current leader changes the log. If the log has the snapshot’s last entry, the entries after it stay. Otherwise the whole log is discarded.',
  paper: '§7, Figure 13, receiver 1, 6 and 7',
};

/** Gives a fault the part of the rule that is about snapshots. */
function inWordsOf(wording: typeof COMPACTING, text: string | null): Fault | null {
  return text === null ? null : { text, wording, wrong: { part: 'state.log' } };
}

/** Judges a change by an AppendEntriesRequest: it deletes only from a conflict on, and adds only the sent entries. */
function wrongChangeByAppend(
  event: StepEvent,
  before: ServerState,
  request: AppendEntriesRequest,
): string | null {
  const { server, state } = event;
  const from = firstChange(event);
  const { prevLogIndex, prevLogTerm, entries, term } = request;
  if (term < before.currentTerm) {
    return `${nameOf(server)} changed its log for an AppendEntriesRequest of term ${term}, but its own term is ${before.currentTerm}`;
  }
  const changesOldEntry = from <= lastIndex(before);
  if (changesOldEntry && from < firstConflict(before, request)) {
    const [act, details] = hasDeleted(before, state, from)
      ? ['deleted', `Deleted: ${showEntry(entryAt(before, from))}.`]
      : ['changed', describeBeforeAndAfter(before, state, from)];
    return (
      `${nameOf(server)} ${act} its entry at index ${from} in term ${term}, but the AppendEntriesRequest of ${nameOf(request.from)} ` +
      `does not conflict with it. ${details}`
    );
  }
  const end = lastIndex(state);
  const passesCheck =
    matches(before, prevLogIndex, prevLogTerm) || snapshotIndex(state) > prevLogIndex;
  if (from <= end && !passesCheck) {
    const act = hasAdded(before, state, from) ? 'appended an entry' : 'changed its log';
    return (
      `${nameOf(server)} ${act} at index ${from} in term ${term}, but its log does not match at prevLogIndex ` +
      `${prevLogIndex}. Request: ${showTerm(prevLogTerm)}. Log: ${showTerm(termAt(before, prevLogIndex))}.`
    );
  }
  for (let index = from; index <= end; index += 1) {
    const entry = entryAt(state, index);
    const sent = entries[index - prevLogIndex - 1];
    if (entry !== undefined && sent !== undefined && sameEntry(entry, sent)) continue;
    return (
      `${nameOf(server)} has a wrong entry at index ${index} after an AppendEntriesRequest of term ${term}. ` +
      `Request: ${showEntry(sent)}. Log: ${showEntry(entry)}.`
    );
  }
  return null;
}

/** The first index at which the terms in the log and in the request differ, or infinity. */
function firstConflict(log: ServerState, request: AppendEntriesRequest): number {
  const { prevLogIndex, prevLogTerm, entries } = request;
  const previous = termAt(log, prevLogIndex);
  if (previous !== unknownTerm && previous !== prevLogTerm) return prevLogIndex;
  for (let at = 0; at < entries.length; at += 1) {
    const term = termAt(log, prevLogIndex + 1 + at);
    if (term !== unknownTerm && term !== entries[at]?.term) return prevLogIndex + 1 + at;
  }
  return Number.POSITIVE_INFINITY;
}

/**
 * Judges a change by an InstallSnapshotRequest. If the log has the snapshot's last entry, the entries after it must
 * stay. Otherwise they must go (Figure 13, receiver 6–7).
 */
function wrongChangeBySnapshot(
  event: StepEvent,
  before: ServerState,
  request: InstallSnapshotRequest,
): string | null {
  const { server, state, changedFrom } = event;
  const { lastIncludedIndex, lastIncludedTerm } = request.snapshot;
  // `snapshots` judges a server that installs the snapshot of an older term.
  const installs =
    snapshotIndex(before) < lastIncludedIndex && snapshotIndex(state) === lastIncludedIndex;
  if (request.term < before.currentTerm && !installs) {
    return `${nameOf(server)} changed its log for an InstallSnapshotRequest of term ${request.term}, but its own term is ${before.currentTerm}`;
  }
  const end = lastIndex(state);
  const last = `the last entry of the snapshot (${showLast(lastIncludedIndex, lastIncludedTerm)})`;
  if (matches(before, lastIncludedIndex, lastIncludedTerm)) {
    if (changedFrom === null || end >= lastIndex(before)) return null;
    const when = `for a snapshot in term ${request.term}`;
    if (hasDeleted(before, state, end + 1) && hasDeleted(before, state, lastIndex(before)))
      return `${nameOf(server)} deleted its entries after index ${end} ${when}, but its log has ${last}`;
    return `${nameOf(server)} shortened its log ${when}, but it already had ${last}. ${describeBeforeAndAfter(before, state, changedFrom)}`;
  }
  const hasSnapshot = snapshotIndex(state) === lastIncludedIndex;
  const hasLaterEntries = end !== lastIncludedIndex;
  if (!hasSnapshot || !hasLaterEntries) return null;
  return `${nameOf(server)} kept its entries after index ${lastIncludedIndex} with a snapshot in term ${request.term}, but its log did not have ${last}`;
}

/** Judges a change that no leader has asked for: nothing is deleted, and only a leader appends, in its own term. */
function wrongOwnChange(event: StepEvent, before: ServerState): string | null {
  const { server, state, input } = event;
  const from = firstChange(event);
  const why = `on ${input.type === 'deliver' ? input.message.type : input.type}`;
  const term = state.currentTerm;
  const oldEnd = lastIndex(before);
  const newEnd = lastIndex(state);
  const changed = (): string =>
    `${nameOf(server)} changed its log ${why} in term ${term}. ${describeBeforeAndAfter(before, state, from)}`;
  if (from <= oldEnd) {
    if (!hasDeleted(before, state, from)) return changed();
    return `${nameOf(server)} deleted its entry at index ${from} ${why} in term ${term}: ${showEntry(entryAt(before, from))}`;
  }
  if (from > newEnd) return newEnd < oldEnd ? changed() : null;
  if (!actedAsLeader(event)) {
    if (!hasAdded(before, state, from)) return changed();
    return `${nameOf(server)}, a ${state.role} in term ${term}, appended an entry at index ${from} ${why}: ${showEntry(entryAt(state, from))}`;
  }
  for (let index = from; index <= newEnd; index += 1) {
    const entry = entryAt(state, index);
    if (entry?.term === term) continue;
    if (!hasAdded(before, state, index)) return changed();
    return `${nameOf(server)}, leader of term ${term}, appended an entry of another term at index ${index}: ${showEntry(entry)}`;
  }
  return null;
}
