/** Returns the first index of a term in the log, or `undefined` if no entry has that term. */
export function firstIndexOfTerm(log: Log, term: number): number | undefined {
  const offset = log.log.findIndex((entry) => entry.term === term);
  return offset === -1 ? undefined : offset + 1;
}

/** Returns the last index of a term in the log, or `undefined` if no entry has that term. */
export function lastIndexOfTerm(log: Log, term: number): number | undefined {
  const offset = log.log.findLastIndex((entry) => entry.term === term);
  return offset === -1 ? undefined : offset + 1;
}
