import { describe, expect, it } from 'vitest';
import { entry, snapshotAt } from './events.test-helper.ts';
import {
  emptyDisk,
  entriesBetween,
  entryAt,
  firstIndex,
  type Log,
  lastIndex,
  lastTerm,
  matches,
  snapshotIndex,
  termAt,
  unknownTerm,
} from './log.ts';

const [a, b, c] = [entry(1, 'a'), entry(1, 'b'), entry(3, 'c')];

/** The same three entries, as a log and with the first two in a snapshot. */
const whole: Log = { snapshot: null, log: [a, b, c] };
const compacted: Log = { snapshot: snapshotAt(2, 1), log: [c] };

describe('the bounds of a log', () => {
  it.each<readonly [string, Log, readonly number[]]>([
    ['an empty log', emptyDisk, [0, 1, 0, 0]],
    ['a log without a snapshot', whole, [0, 1, 3, 3]],
    ['a log after a snapshot', compacted, [2, 3, 3, 3]],
    ['a snapshot alone', { snapshot: snapshotAt(2, 1), log: [] }, [2, 3, 2, 1]],
  ])('of %s', (_, log, bounds) => {
    expect([snapshotIndex(log), firstIndex(log), lastIndex(log), lastTerm(log)]).toEqual(bounds);
  });
});

describe('an index', () => {
  it('has an entry only while the log holds it', () => {
    expect([0, 1, 3, 4].map((index) => entryAt(whole, index))).toEqual([
      undefined,
      a,
      c,
      undefined,
    ]);
    expect([0, 2, 3, 4].map((index) => entryAt(compacted, index))).toEqual([
      undefined,
      undefined,
      c,
      undefined,
    ]);
  });

  it('has a term at the start, in the log and at the end of the snapshot', () => {
    expect([0, 1, 3, 4].map((index) => termAt(whole, index))).toEqual([0, 1, 3, unknownTerm]);
    expect([0, 1, 2, 3, 4].map((index) => termAt(compacted, index))).toEqual([
      unknownTerm,
      unknownTerm,
      1,
      3,
      unknownTerm,
    ]);
  });

  it('matches a term that the log has there, and any term inside the snapshot', () => {
    expect([matches(whole, 0, 0), matches(whole, 2, 1), matches(compacted, 1, 9)]).toEqual([
      true,
      true,
      true,
    ]);
    expect([matches(whole, 2, 2), matches(whole, 4, 3), matches(compacted, 2, 9)]).toEqual([
      false,
      false,
      false,
    ]);
  });
});

describe('entriesBetween', () => {
  it.each<readonly [Log, number, number | undefined, Log['log']]>([
    [whole, 2, 3, [b, c]],
    [whole, 2, undefined, [b, c]],
    [whole, 0, 1, [a]],
    [whole, 3, 2, []],
    [compacted, 1, 2, []],
    [compacted, 1, 9, [c]],
  ])('case %#', (log, from, to, entries) => {
    expect(entriesBetween(log, from, to)).toEqual(entries);
  });
});
