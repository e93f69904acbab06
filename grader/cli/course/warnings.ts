/** Warnings about a course file that is valid, but would cost students points through no fault of their Raft. */
import { readDue } from '../../class/times.ts';
import type { Course } from '../../grade/course/course.ts';
import type { Lab } from '../../run/lab.ts';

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

/**
 * Warns if one grading covers labs with different due dates, and shows how to grade them apart. An upload has only one
 * time. If it is made for the last due date, it counts as late for the earlier labs.
 */
export function dueDateWarning(
  course: Course | undefined,
  graded: readonly Lab[],
): readonly string[] {
  if (!course?.late) return [];
  const byDate = new Map<number, readonly string[]>();
  for (const { id, due } of course.labs) {
    if (due === null || !graded.some((lab) => lab.id === id)) continue;
    const date = readDue(due);
    byDate.set(date, [...(byDate.get(date) ?? []), id]);
  }
  if (byDate.size < 2) return [];
  const groups = [...byDate.values()];
  const folderOf = ([first]: readonly string[]): string => `results-${first}`;
  return [
    'Warning: one upload is graded for labs with different due dates. If it is on time for the last, it can still lose points as late for the others.',
    'Grade the uploads of each due date by themselves:',
    ...groups.map(
      (ids) =>
        `  npx raft-lab class grade <submissions> --lab ${ids.join(' ')} --out ${folderOf(ids)}`,
    ),
    `  npx raft-lab class gradebook ${groups.map(folderOf).join(' ')}`,
  ];
}
