export function indexOfMajority(reached: readonly number[]): number {
  // Without a comparison function, the sort would compare texts, and put 10 before 9.
  const highestFirst = reached.toSorted((a, b) => b - a);
  // The servers up to this position are the smallest majority, and the last of them has the lowest index.
  return highestFirst[Math.floor(reached.length / 2)] ?? 0;
}
