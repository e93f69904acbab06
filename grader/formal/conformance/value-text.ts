/** The logs, entries and snapshots of the specification, and their differences, for students. */
import { internText } from '../tla/values/table.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { codeText } from './code-text.ts';
import { isPlaceholder } from './recorded-values.ts';
import type { SpecDifference } from './step-match.ts';
import { field, items, keysOf, nameOf, numberOf, set } from './values.ts';

/** Logs that start at different indexes differ everywhere, so only their snapshots are compared. */
export function shownDifferences(all: readonly SpecDifference[]): readonly SpecDifference[] {
  return all.some(movesTheLog) ? all.filter((each) => each.field !== 'log') : all;
}

function movesTheLog({ field: name, specification, trace }: SpecDifference): boolean {
  if (name !== 'snapshot' || specification === null || trace === null) return false;
  return field(specification, 'lastIncludedIndex') !== field(trace, 'lastIncludedIndex');
}

/** The first index at which two logs of a server differ, and their entries there. */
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
  return { index: baseOf(server) + at + 1, right: text(right), wrong: text(wrong) };
}

/** A short text for a value: a log with its indexes, and anything else as in TypeScript. */
export function valueText(value: Value | null, server: Func | null): string {
  if (value === null) return 'none';
  if (isEntry(value)) return entryText(value);
  if (isEntries(value)) return entriesText(items(value), server === null ? null : baseOf(server));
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

/** `x in term 2` */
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
  return `${codeText(field(payload, 'servers'))}${voters === null ? '' : ` with voters ${voters}`} in term ${term}`;
}

export function votersText(configuration: Value): string | null {
  return keysOf(configuration).includes('voters') ? codeText(field(configuration, 'voters')) : null;
}

export const SNAPSHOT_HEAD = ['lastIncludedIndex', 'lastIncludedTerm', 'servers'];

export function isSnapshot(value: Value | null): value is Func {
  return value instanceof Func && value.domain.elements.includes(internText('lastIncludedIndex'));
}

const ENTRY = set([internText('term'), internText('payload')]);

function isEntry(value: Value): boolean {
  return value instanceof Func && value.domain === ENTRY;
}

function isEntries(value: Value): boolean {
  return value instanceof Func && value.domain.form === 'tuple' && items(value).every(isEntry);
}

function baseOf(server: Value): number {
  return numberOf(field(field(server, 'snapshot'), 'lastIncludedIndex'));
}
