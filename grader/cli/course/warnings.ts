/** Warnings about a course file that is valid, but would cost students points through no fault of their Raft. */
import type { Course } from '../../grade/course/course.ts';

/** Warns of a lab without a due date if there is a late policy, and of lab 2H in a course that allows Go. */
export function courseWarnings({ labs, late, languages }: Course): readonly string[] {
  const advice = 'which "late" needs. Add "due", or give class gradebook --due.';
  const undated = labs
    .filter(({ due }) => late !== null && due === null)
    .map(({ id, place }) => `Warning: ${place}: lab ${id} has no due date, ${advice}`);
  const notInGo = labs
    .filter(({ id }) => id === '2H' && languages.includes('go'))
    .map(
      ({ place }) =>
        `Warning: ${place}: lab 2H needs TypeScript. A Raft in Go earns 0 points in it.`,
    );
  return [...undated, ...notInGo];
}
