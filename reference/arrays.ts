/**
 * Fast arrays of entries. This file only saves time, and has no rule of Raft. You can skip it.
 *
 * It counts array places from 0, not indexes of the log. An array of entries never changes, so a result that was
 * computed for it stays true.
 *
 * @module
 */
import type { LogEntry } from '../skeleton/contract/index.ts';
import { assert } from './assert.ts';

/**
 * The same as `log.slice(start, end)`, which is slow for a frozen array. An empty result is always the same array.
 */
export function slice(log: readonly LogEntry[], start: number, end: number): readonly LogEntry[] {
  if (start >= end) return none;
  const part: LogEntry[] = [];
  for (let place = start; place < end; place += 1) {
    const entry = log[place];
    assert(entry !== undefined, 'a log has no holes');
    part.push(entry);
  }
  return part;
}

/** The first `kept` entries of `from`, followed by `entries`. */
export function spliced(
  from: readonly LogEntry[],
  kept: number,
  entries: readonly LogEntry[],
): readonly LogEntry[] {
  const log = [...(kept === from.length ? from : slice(from, 0, kept)), ...entries];
  inheritConfiguration(log, from, kept);
  return log;
}

/** The place of the last configuration in an array of entries, -1 without one (chapter 8). */
export function lastConfiguration(log: readonly LogEntry[]): number {
  const known = lastConfigurations.get(log);
  const place = known ?? log.findLastIndex(isConfiguration);
  if (known === undefined) lastConfigurations.set(log, place);
  return place;
}

/**
 * A cache for {@link lastConfiguration}. Most logs have no configuration. Without the cache, each handler would search
 * the whole array.
 */
const lastConfigurations = new WeakMap<readonly LogEntry[], number>();

/** Fills the cache for a log that was made from another one: only the added entries must be searched. */
function inheritConfiguration(
  log: readonly LogEntry[],
  from: readonly LogEntry[],
  kept: number,
): void {
  const before = lastConfiguration(from);
  const added = log.slice(kept).findLastIndex(isConfiguration);
  if (added >= 0) lastConfigurations.set(log, kept + added);
  else if (before < kept) lastConfigurations.set(log, before);
}

function isConfiguration({ payload }: LogEntry): boolean {
  return payload.kind === 'config';
}

const none: readonly LogEntry[] = Object.freeze([]);
