/** Prints the logs, entries, snapshots and messages of the specification for a student's report. */
import { internText } from '../tla/values/table.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { codeText } from './code-text.ts';
import { isPlaceholder } from './recorded-values.ts';
import type { SpecDifference } from './step-match.ts';
import { field, items, keysOf, nameOf, numberOf, set } from './values.ts';

/**
 * Chooses the differences that a report shows. If the snapshot ends at a wrong index, the log after it is shifted and
 * differs everywhere, so the log is left out.
 */
export function shownDifferences(all: readonly SpecDifference[]): readonly SpecDifference[] {
  return all.some(hasWrongSnapshotIndex) ? all.filter((each) => each.field !== 'log') : all;
}

function hasWrongSnapshotIndex({ field: name, specification, trace }: SpecDifference): boolean {
  if (name !== 'snapshot' || specification === null || trace === null) return false;
  return field(specification, 'lastIncludedIndex') !== field(trace, 'lastIncludedIndex');
}

/**
 * Finds the first index at which the specification's log and the code's log differ, and prints both entries there.
 *
 * @param server - The state whose snapshot tells at which index the logs start.
 */
export function logMismatch(
  spec: Value,
  trace: Value,
  server: Value,
): { readonly index: number; readonly right: string | null; readonly wrong: string | null } {
  const [right, wrong] = [items(spec), items(trace)];
  const longer = Math.max(right.length, wrong.length);
  const at = Array.from({ length: longer }).findIndex((_, place) => right[place] !== wrong[place]);
  const text = (log: readonly Value[]): string | null =>
    at < log.length ? entryText(log[at]) : null;
  return { index: snapshotIndexOf(server) + at + 1, right: text(right), wrong: text(wrong) };
}

/**
 * Prints a value briefly. Entries have their own form, and anything else looks as in TypeScript.
 *
 * @param server - If the value is this server's log, the text also names the index of the first entry shown.
 */
export function valueText(value: Value | null, server: Func | null): string {
  if (value === null) return 'none';
  if (isEntry(value)) return entryText(value);
  if (isEntries(value))
    return entriesText(items(value), server === null ? null : snapshotIndexOf(server));
  return codeText(value);
}

/** The fields of a message without its type and addresses, such as `term 2, voteGranted true`. */
export function messageText(message: Value): string {
  const fields = keysOf(message).filter((key) => !['type', 'from', 'to', 'term'].includes(key));
  return ['term', ...fields.sort()]
    .map((key) => {
      const value = field(message, key);
      if (isSnapshot(value)) return `snapshot up to ${codeText(field(value, 'lastIncludedIndex'))}`;
      return `${key} ${valueText(value, null)}`;
    })
    .join(', ');
}

const SHOWN = 5;

/** The last entries of a log, with the index of the first one shown. */
function entriesText(entries: readonly Value[], base: number | null): string {
  if (entries.length === 0) return '[]';
  const shown = entries.slice(-SHOWN).map(entryText);
  const left = entries.length - shown.length;
  const from = base === null ? '' : ` from index ${base + left + 1}`;
  return `[${left > 0 ? '…, ' : ''}${shown.join(', ')}]${from}`;
}

/** Prints an entry, such as `x in term 2` for the command x. */
export function entryText(entry: Value | undefined): string {
  if (entry === undefined || !isEntry(entry)) return 'none';
  const payload = field(entry, 'payload');
  const kind = nameOf(field(payload, 'kind'));
  const term = numberOf(field(entry, 'term'));
  if (kind === 'command' && isPlaceholder(term, nameOf(field(payload, 'command'))))
    return 'an entry from a snapshot';
  if (kind === 'command') return `${nameOf(field(payload, 'command'))} in term ${term}`;
  if (kind !== 'config') return `${kind} in term ${term}`;
  const voters = votersText(payload);
  const withVoters = voters === null ? '' : ` with voters ${voters}`;
  return `${codeText(field(payload, 'servers'))}${withVoters} in term ${term}`;
}

export function votersText(configuration: Value): string | null {
  return keysOf(configuration).includes('voters') ? codeText(field(configuration, 'voters')) : null;
}

/** The fields that describe a snapshot, as opposed to its data. */
export const SNAPSHOT_HEAD = ['lastIncludedIndex', 'lastIncludedTerm', 'servers'];

export function isSnapshot(value: Value | null): value is Func {
  return value instanceof Func && value.domain.elements.includes(internText('lastIncludedIndex'));
}

/** The field names of an entry. Equal sets are the same object, so `===` compares them. */
const ENTRY = set([internText('term'), internText('payload')]);

function isEntry(value: Value): boolean {
  return value instanceof Func && value.domain === ENTRY;
}

function isEntries(value: Value): boolean {
  return value instanceof Func && value.domain.form === 'tuple' && items(value).every(isEntry);
}

function snapshotIndexOf(server: Value): number {
  return numberOf(field(field(server, 'snapshot'), 'lastIncludedIndex'));
}
