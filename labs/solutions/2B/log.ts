export function entryAt(log: Log, index: number): LogEntry | undefined {
  return log.log[offsetOf(index)];
}

export function termAt(log: Log, index: number): number | undefined {
  return index === 0 ? 0 : entryAt(log, index)?.term;
}

export function entriesFrom(log: Log, index: number, most: number): readonly LogEntry[] {
  const offset = offsetOf(index);
  return log.log.slice(offset, offset + most);
}

/** Returns the entries before an index. */
export function entriesBefore(log: Log, index: number): readonly LogEntry[] {
  return log.log.slice(0, offsetOf(index));
}

/** Returns the place of an index in the array. */
function offsetOf(index: number): number {
  return index - 1;
}

export function isUpToDate(last: Position, log: Log): boolean {
  return last.term === lastTerm(log) ? last.index >= lastIndex(log) : last.term > lastTerm(log);
}

/** Returns true if the log has an entry with this index and term. By Log Matching, all entries before it match, too. */
export function matches(log: Log, { index, term }: Position): boolean {
  return termAt(log, index) === term;
}
