/** Returns the last entry that the snapshot covers, or index 0 without a snapshot. The array begins after it. */
export function baseOf({ snapshot }: Log): Position {
  return { index: snapshot?.lastIncludedIndex ?? 0, term: snapshot?.lastIncludedTerm ?? 0 };
}

/** Entries in the snapshot count. Otherwise the server would vote for candidates that lack committed entries. */
export function lastIndex(log: Log): number {
  return baseOf(log).index + log.log.length;
}

export function lastTerm(log: Log): number {
  return log.log.at(-1)?.term ?? baseOf(log).term;
}

export function entryAt(log: Log, index: number): LogEntry | undefined {
  return log.log[offsetOf(log, index)];
}

/** Of the entries in the snapshot, only the last one has a known term. */
export function termAt(log: Log, index: number): number | undefined {
  const base = baseOf(log);
  return index === base.index ? base.term : entryAt(log, index)?.term;
}

export function entriesFrom(log: Log, index: number, most: number): readonly LogEntry[] {
  const offset = offsetOf(log, index);
  return log.log.slice(offset, offset + most);
}

export function entriesBefore(log: Log, index: number): readonly LogEntry[] {
  return log.log.slice(0, offsetOf(log, index));
}

/** Returns the entries after an index. */
export function entriesAfter(log: Log, index: number): readonly LogEntry[] {
  return log.log.slice(offsetOf(log, index + 1));
}

function offsetOf(log: Log, index: number): number {
  return index - baseOf(log).index - 1;
}

/** Returns the index of a place in the array. */
function indexOf(log: Log, offset: number): number {
  return baseOf(log).index + offset + 1;
}

/** An index in the snapshot always matches: its entry is committed, so the current leader has the same one. */
export function matches(log: Log, { index, term }: Position): boolean {
  return index <= baseOf(log).index || termAt(log, index) === term;
}

export function firstIndexOfTerm(log: Log, term: number): number | undefined {
  const offset = log.log.findIndex((entry) => entry.term === term);
  return offset === -1 ? undefined : indexOf(log, offset);
}

/** The last entry of the snapshot counts. A follower that has it needs no snapshot. */
export function lastIndexOfTerm(log: Log, term: number): number | undefined {
  const offset = log.log.findLastIndex((entry) => entry.term === term);
  if (offset !== -1) return indexOf(log, offset);
  const base = baseOf(log);
  return base.term === term ? base.index : undefined;
}
