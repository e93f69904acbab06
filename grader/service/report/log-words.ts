/** A change of a server's log in words. It compares two logs, so it describes the ideal log and a Raft alike. */
import { nameOf, namesOf } from '../../trace/server-name.ts';
import type { LogChangeEvent, ServerLog } from '../event.ts';
import { lastIndexOf, type ServiceMoment } from './moments.ts';

/** `s2 becomes a follower in term 2, and gets entry 3 from s1, which replaces entry 3 of term 1` */
export function logChangeText(event: LogChangeEvent, { log, parts }: ServiceMoment): string {
  const { node, cause, state } = event;
  if (cause.does === 'restart') return `${nameOf(node)} restarts, with ${holdingText(state)}`;
  // If the event is an election, its parts are the changes of the voters.
  const voters = parts.map((part) => part.node);
  const changes = [
    ...roleTexts(log, state).map((text) =>
      voters.length === 0 ? text : `${text}, elected by ${namesOf(voters)}`,
    ),
    ...snapshotTexts(log, state),
    ...entryTexts(log, state),
    ...commitTexts(log, state),
  ];
  return `${nameOf(node)} ${changes.join(', and ') || 'hears from its leader'}`;
}

/** `entry 5` or `entries 5–6` */
export function rangeText(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}

/** `a snapshot up to 4 and entries 5–6` */
function holdingText(log: ServerLog): string {
  const { snapshotIndex, entries } = log;
  const parts = [
    ...(snapshotIndex === 0 ? [] : [`a snapshot up to ${snapshotIndex}`]),
    ...(entries.length === 0 ? [] : [rangeText(snapshotIndex + 1, lastIndexOf(log))]),
  ];
  return parts.join(' and ') || 'an empty log';
}

function roleTexts(before: ServerLog, { role, currentTerm }: ServerLog): readonly string[] {
  if (role === before.role && currentTerm === before.currentTerm) return [];
  if (role === 'leader') return [`becomes the leader of term ${currentTerm}`];
  if (role === 'candidate') return [`starts an election in term ${currentTerm}`];
  return [`${before.role === 'leader' ? 'steps down in' : 'learns of'} term ${currentTerm}`];
}

function snapshotTexts(before: ServerLog, after: ServerLog): readonly string[] {
  if (after.snapshotIndex <= before.snapshotIndex) return [];
  return [`gets a snapshot up to ${after.snapshotIndex}${sourceText(after)}`];
}

function entryTexts(before: ServerLog, after: ServerLog): readonly string[] {
  const last = lastIndexOf(after);
  // The first index at which the logs differ. From there on, the old entries are lost and the new ones are gained.
  let first = after.snapshotIndex + 1;
  while (first <= last && termAt(before, first) === termAt(after, first)) first += 1;
  const lost =
    first > lastIndexOf(before)
      ? []
      : [`loses ${rangeText(first, lastIndexOf(before))} of term ${termAt(before, first)}`];
  if (first > last) return lost;
  const isNoop = first === last && after.entries.at(-1)?.payload.kind === 'noop';
  const range = rangeText(first, last);
  const gained =
    after.role === 'leader'
      ? `appends ${isNoop ? 'a no-op as ' : ''}${range}`
      : `gets ${range}${sourceText(after)}`;
  return [...lost, gained];
}

function termAt({ entries, snapshotIndex }: ServerLog, index: number): number | undefined {
  return entries[index - snapshotIndex - 1]?.term;
}

function commitTexts(before: ServerLog, after: ServerLog): readonly string[] {
  const first = Math.max(before.commitIndex, after.snapshotIndex) + 1;
  if (after.commitIndex < first) return [];
  const range = rangeText(first, after.commitIndex);
  const verb = first === after.commitIndex ? 'is' : 'are';
  return [after.role === 'leader' ? `commits ${range}` : `learns that ${range} ${verb} committed`];
}

function sourceText({ leaderId }: ServerLog): string {
  return leaderId === null ? '' : ` from ${nameOf(leaderId)}`;
}
