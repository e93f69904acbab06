/**
 * Brightspace gives a submission two numbers, as in the id `Ada Lovelace_39451-12345`. Release 0.3.2 kept only the
 * second one: `Ada Lovelace_12345`. A regrade also looks for that former id, so that a new upload replaces the stored
 * one.
 */
import type { Attempt, ClassSubmission } from '../intake/submissions.ts';

/** Returns the id of a submission, and its former id if an earlier grading has it under that one. */
export function allIds(
  { id, attempts }: ClassSubmission,
  earlier: readonly ClassSubmission[],
): readonly string[] {
  const former = id.replace(/_\d+-(\d+)$/, '_$1');
  // Two students with the same name had the same former id, so only the time of the upload tells whose grade it is. The
  // month is not compared, because that release stored 00 for a month that it could not read.
  const withoutMonth = ({ submitted }: Attempt): string => `${submitted}`.replace(/-\d\d-/, '');
  const [old] = earlier.find((one) => one.id === former)?.attempts ?? [];
  const isOwn =
    old !== undefined && attempts.some((one) => withoutMonth(one) === withoutMonth(old));
  return isOwn ? [id, former] : [id];
}
