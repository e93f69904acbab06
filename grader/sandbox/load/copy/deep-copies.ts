/**
 * Counts the objects that a submission clones. If a run is too slow, its report can then name deep copies as the cause.
 *
 * A worker regularly tells the grader that it is alive, and sends the result of `hasCopiedMuch` along.
 */

/** Copying fewer objects between two of these messages takes too little time to mention. */
const OBJECTS_MIN = 50_000;

let objects = 0;

export function countCopied(count: number): void {
  objects += count;
}

/** True if the submission has copied many objects since the last call. */
export function hasCopiedMuch(): boolean {
  const count = objects;
  objects = 0;
  return count >= OBJECTS_MIN;
}
