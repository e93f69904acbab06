/** Short texts for messages, logs and entries in a report. */

import type {
  AppendEntriesRequest,
  Json,
  LogEntry,
  Message,
  PersistentState,
  Snapshot,
} from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { showVoters } from '../../checkers/entry.ts';
import { hasName } from '../../checkers/extensions/bodies.ts';
import { firstIndex, lastIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { writeIn } from './writes.ts';

const JSON_LENGTH_MAX = 40;
/** Entries of more terms become one range. */
const TERMS_LISTED_MAX = 5;

/** The fields of a message without its type, sender and receiver: `term 3, prev 4 of term 2, no entries, commit 4`. */
export function messageText(message: Message): string {
  const term = `term ${message.term}`;
  switch (message.type) {
    case 'RequestVoteRequest':
      return `${term}, last entry ${placeText(message.lastLogIndex, message.lastLogTerm)}`;
    case 'RequestVoteResponse':
      return `${term}, ${message.voteGranted ? 'granted' : 'denied'}`;
    case 'AppendEntriesRequest':
      return `${term}, ${appendEntriesText(message)}`;
    case 'AppendEntriesResponse':
      if (message.success) return `${term}, success, match ${message.matchIndex}`;
      return [
        `${term}, failure`,
        ...(message.conflictIndex === undefined ? [] : [`conflict at ${message.conflictIndex}`]),
        ...(message.conflictTerm === undefined ? [] : [`conflict term ${message.conflictTerm}`]),
      ].join(', ');
    case 'InstallSnapshotRequest':
      return `${term}, ${snapshotText(message.snapshot)}`;
    case 'InstallSnapshotResponse':
      return `${term}, match ${message.matchIndex}`;
    case 'Custom':
      return extensionText(message) ?? `${term}, ${message.name} ${jsonText(message.body)}`;
  }
}

/** The type of a message, or its name if it is a well-formed one of labs 2F to 2H. */
export function messageName(message: Message): string {
  return message.type === 'Custom' && extensionText(message) !== null ? message.name : message.type;
}

/** The fields of a message of labs 2F to 2H; `null` for any other message. */
function extensionText(message: Message): string | null {
  if (writeIn(message) !== null) return `write ${writeIn(message)}`;
  const term = `term ${message.term}`;
  if (hasName(message, 'PreVoteRequest')) {
    return `${term}, last entry ${placeText(message.body.lastLogIndex, message.body.lastLogTerm)}`;
  }
  if (hasName(message, 'PreVoteResponse'))
    return `${term}, ${message.body.granted ? 'granted' : 'denied'}`;
  if (hasName(message, 'TimeoutNow')) return term;
  if (hasName(message, 'TransferLeadership')) return `target ${nameOf(message.body.to)}`;
  if (!hasName(message, 'Reconfigure')) return null;
  const { voters, learners } = message.body;
  // `showVoters` returns `null` if there are no learners.
  return showVoters({ servers: learners, voters: [voters] }) ?? `voters ${namesOf(voters)}`;
}

/** `AppendEntriesResponse to s1 (term 1, success, match 2)`. Nothing has checked the form of a held message. */
export function heldText(message: Message): string {
  const fields = message.type.endsWith('Response') ? messageText(message) : `term ${message.term}`;
  return `${message.type} to ${nameOf(message.to)} (${fields})`;
}

/** `snapshot up to 5 of term 2`. */
export function snapshotText(snapshot: Snapshot): string {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const voters = showVoters(snapshot);
  return `snapshot up to ${placeText(lastIncludedIndex, lastIncludedTerm)}${voters === null ? '' : ` (${voters})`}`;
}

/**
 * Groups entries by term, starting at index `first`: `entry 5 of term 2, entries 6–7 of term 3`. A long list becomes
 * `entries 5–60 of terms 2–41`.
 */
export function entriesText(first: number, entries: readonly LogEntry[]): string {
  if (entries.length === 0) return 'no entries';
  const parts: string[] = [];
  // `start` is the first entry of the current term. The loop goes one past the end, which closes the last group.
  let start = 0;
  for (let place = 1; place <= entries.length; place += 1) {
    const term = entries[start]?.term;
    if (entries[place]?.term === term) continue;
    parts.push(`${rangeText(first + start, first + place - 1)} of term ${term}`);
    start = place;
  }
  if (parts.length > TERMS_LISTED_MAX) {
    const terms = entries.map(({ term }) => term).sort((one, other) => one - other);
    return `${rangeText(first, first + entries.length - 1)} of terms ${terms[0]}–${terms.at(-1)}`;
  }
  const [only] = entries;
  return entries.length === 1 && only !== undefined
    ? `${parts.join(', ')}: ${payloadText(only)}`
    : parts.join(', ');
}

/** `entry 5` or `entries 5–6`. */
function rangeText(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}

/** The payload of an entry: `"x"`, `servers s1 and s2` or `no-op`. */
export function payloadText({ payload }: LogEntry): string {
  switch (payload.kind) {
    case 'command':
      return jsonText(payload.command);
    case 'config':
      return showVoters(payload) ?? `servers ${namesOf(payload.servers)}`;
    case 'noop':
      return 'no-op';
  }
}

/** `log empty`, `log 1–6`, `log 6–8 after a snapshot up to 5 of term 2`. */
export function logText(state: PersistentState): string {
  const after = state.snapshot === null ? '' : ` after a ${snapshotText(state.snapshot)}`;
  return `log ${spanText(state)}${after}`;
}

/** The indexes of a log: `empty`, `6` or `6–8`. */
export function spanText(state: PersistentState): string {
  const first = firstIndex(state);
  const last = lastIndex(state);
  if (last < first) return 'empty';
  return first === last ? `${first}` : `${first}–${last}`;
}

export function jsonText(value: Json | undefined): string {
  return shortened(JSON.stringify(value) ?? 'none', JSON_LENGTH_MAX);
}

function appendEntriesText(message: AppendEntriesRequest): string {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  return (
    `prev ${placeText(prevLogIndex, prevLogTerm)}, ` +
    `${entriesText(prevLogIndex + 1, entries)}, commit ${leaderCommit}`
  );
}

/** An index with its term. Index 0, before the first entry, has no term. */
function placeText(index: number, term: number): string {
  return index === 0 && term === 0 ? '0' : `${index} of term ${term}`;
}
