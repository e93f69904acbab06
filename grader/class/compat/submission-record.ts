/**
 * The `submission.json` of earlier releases.
 *
 * Release 0.1.0 stored few of today's fields and no code. It also had other fingerprints, and another hash, see
 * `intake/compat/old-hash.ts`. Its records get default values and the mark `isOld`.
 *
 * With `--attempt best`, version 1 of the file has a hash for each attempt, but the grade of only one. A regrade does not
 * reuse such a grade.
 */

/** Values for the fields that results of older kits lack. */
const UNKNOWN = {
  people: [],
  submitted: null,
  isLate: null,
  unreadable: null,
  fromReference: 0,
  hasUnusedFiles: false,
} as const;

/** Adds the fields that a stored record lacks. */
export function completeRecord<Stored extends object>(
  record: Stored,
): typeof UNKNOWN & Stored & { readonly isOld?: true } {
  const whole = { ...UNKNOWN, ...record };
  // Every release after 0.1.0 stores the field `unreadable`.
  return 'unreadable' in record ? whole : { ...whole, isOld: true };
}

/** False if several attempts were handed in, and the record has the grade of only one. */
export function hasAllAttempts(stored: { readonly attempts?: number }, handedIn: number): boolean {
  return handedIn < 2 || stored.attempts !== undefined;
}

/** True if the record has the hashes of several attempts, and the grade of only one. */
export function hasLostAttempts({
  hash = '',
  attempts,
}: {
  readonly hash?: string;
  readonly attempts?: number;
}): boolean {
  // A hyphen joins the hashes of several attempts.
  return attempts === undefined && hash.includes('-');
}
