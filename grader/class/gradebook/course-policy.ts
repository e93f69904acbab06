/** Joins the late policy and the due dates of a course with those of the command line. */
import type { Course } from '../../grade/course/course.ts';
import type { LatePolicy } from './late.ts';

/**
 * Returns the policy that applies; `null` if there is none. A policy from `--late` replaces that of the course. The
 * course's due dates apply where neither that policy nor `--due` gives one.
 */
export function policyOf(
  course: Course | null,
  flags: { readonly policy: LatePolicy | null; readonly due: string | undefined },
): LatePolicy | null {
  const policy = flags.policy ?? (course?.late ? { version: 1, ...course.late } : null);
  if (policy === null || course === null || flags.due !== undefined) return policy;
  const dates = course.labs.flatMap(({ id, due }) => (due === null ? [] : [[id, due] as const]));
  return { ...policy, due: { ...Object.fromEntries(dates), ...policy.due } };
}
