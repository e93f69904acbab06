/** Counts a submission's deep copies, so that the report of a run that is too slow can name them. */

/** With fewer objects between two signs of life, the copies take no time worth a word. */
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
