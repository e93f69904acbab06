/** The difference between two states of a server, so that a trace file need not repeat a long log at every step. */
import type { LogEntry } from '../../skeleton/contract/index.ts';
import { sameJson } from './json.ts';
import { entriesBetween, firstIndex, type Log, snapshotIndex } from './log.ts';

/** A state as a trace file stores it: whole, or as changes. With neither field, it equals the previous state. */
export interface StateText<State extends Log> {
  /** The whole state, if there is no previous one or a field was removed. */
  readonly state?: State;
  readonly changes?: Changes<State>;
}

/** The fields that differ from the previous state. */
export type Changes<State extends Log> = Partial<Omit<State, 'log'>> & {
  readonly log?: LogChange;
};

/** The new end of a log. Entries that a snapshot replaces do not count as a change. */
export interface LogChange {
  /** The first index that is new, changed or deleted. */
  readonly from: number;
  /** All entries from there on. */
  readonly entries: readonly LogEntry[];
}

/** Stores equal logs as one array. Otherwise each step of a long run would have its own copy of the same entries. */
export class SharedLogs {
  /** The most recent extension of each log. */
  readonly #longer = new WeakMap<
    readonly LogEntry[],
    { readonly entries: readonly LogEntry[]; readonly log: readonly LogEntry[] }
  >();
  readonly #empty: readonly LogEntry[] = [];

  /** Returns the log with these entries appended. */
  extended(log: readonly LogEntry[], entries: readonly LogEntry[]): readonly LogEntry[] {
    // The map compares by identity, so all empty logs must be one object.
    const start = log.length === 0 ? this.#empty : log;
    const known = this.#longer.get(start);
    if (known !== undefined && sameJson(known.entries, entries)) return known.log;
    const longer = start.concat(entries);
    this.#longer.set(start, { entries, log: longer });
    return longer;
  }
}

/** Describes a state by its difference from the previous one. */
export function textOfState<State extends Log>(
  before: State | null,
  after: State,
): StateText<State> {
  if (before === after) return {};
  if (before === null || lacksField(before, after)) return { state: after };
  const changes = Object.entries(after).flatMap(([name, value]): [string, unknown][] => {
    const old: unknown = Reflect.get(before, name);
    if (name !== 'log') return sameJson(old, value) ? [] : [[name, value]];
    const change = logChange(before, after);
    return change === null ? [] : [[name, change]];
  });
  return changes.length === 0 ? {} : { changes: Object.fromEntries(changes) as Changes<State> };
}

/** Rebuilds a state from the previous one and the stored difference. It is the inverse of {@link textOfState}. */
export function stateOfText<State extends Log>(
  before: State | null,
  { state, changes }: StateText<State>,
  logs = new SharedLogs(),
): State {
  if (state !== undefined) return before === null ? state : reuseSnapshot(before, state);
  if (before === null) throw new Error('there is no earlier `state` for the changes');
  if (changes === undefined) return before;
  const { log: change, ...fields } = changes;
  const after: State = { ...before, ...fields };

  // The log has no change of its own, but a new snapshot may have replaced its first entries.
  if (change === undefined && after.snapshot === before.snapshot) return after;
  if (change === undefined) return { ...after, log: entriesLeft(before, after) };

  // Keep the old entries between the snapshot and the change, and append the new ones.
  const first = Math.max(firstIndex(before), firstIndex(after));
  const keptCount = change.from - firstIndex(after);
  const kept = entriesBetween(before, first, first + keptCount - 1);
  return { ...after, log: logs.extended(kept, change.entries) };
}

/** True if a submission removed a field of its own, which {@link Changes} cannot express. */
function lacksField(before: Log, after: Log): boolean {
  return Object.entries(before).some(
    ([name, value]) => value !== undefined && Reflect.get(after, name) === undefined,
  );
}

function logChange(before: Log, after: Log): LogChange | null {
  if (before.log === after.log && snapshotIndex(before) === snapshotIndex(after)) return null;
  const kept = entriesLeft(before, after);
  // Logs are frozen, and V8 reads a copy many times faster.
  const [old, log] = [[...kept], [...after.log]];
  // Count the equal entries at the start of both.
  let same = 0;
  while (same < log.length && (log[same] === old[same] || sameJson(log[same], old[same]))) same++;
  if (same === kept.length && same === after.log.length) return null;
  return { from: firstIndex(after) + same, entries: log.slice(same) };
}

/** The entries of a log that a later snapshot does not replace. */
function entriesLeft(before: Log, after: Log): readonly LogEntry[] {
  return entriesBetween(before, firstIndex(after));
}

/**
 * Returns `state` with the previous state's snapshot object, if the two snapshots are equal. The simulator also keeps
 * that object, and some properties compare snapshots by identity.
 */
function reuseSnapshot<State extends Log>({ snapshot }: Log, state: State): State {
  return sameJson(snapshot, state.snapshot) ? { ...state, snapshot } : state;
}
