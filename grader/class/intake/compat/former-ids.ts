/**
 * Release 0.3.2 kept only one of Brightspace's two numbers in the id of a submission. A regrade also looks for that id, so
 * that a new upload replaces the stored one.
 */
import type { Attempt, ClassSubmission } from '../submissions.ts';

/** Returns the id of a submission, and its former id if an earlier grading has it under that one. */
export function allIds(
  { id, attempts }: ClassSubmission,
  earlier: readonly ClassSubmission[],
): readonly string[] {
  const former = id.replace(/_\d+-(\d+)$/, '_$1');
  // Namesakes had the same id, so only the time tells whose grade it is. That version stored unknown months as 00.
  const withoutMonth = ({ submitted }: Attempt): string => `${submitted}`.replace(/-\d\d-/, '');
  const [old] = earlier.find((one) => one.id === former)?.attempts ?? [];
  const isOwn =
    old !== undefined && attempts.some((one) => withoutMonth(one) === withoutMonth(old));
  return isOwn ? [id, former] : [id];
}
