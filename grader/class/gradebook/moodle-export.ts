/**
 * Checks an import into Moodle's gradebook against the assignment's grading worksheet. An export lacks two facts that the
 * worksheet has: the maximum grade, and the marking workflow.
 */

import { ClassError } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import { inQuotes } from '../lists/table.ts';
import type { StoredList } from '../term-file/format.ts';
import type { BookColumn } from './cell.ts';
import type { Doubt } from './doubt.ts';

/**
 * Returns the newest worksheet of the assignment that has exactly the labs of a column.
 *
 * @param extraCredit - These labs can be in the column, in the assignment, or in both.
 */
export function worksheetOf(
  column: BookColumn,
  lists: readonly StoredList[],
  extraCredit: readonly string[],
): StoredList | undefined {
  const keyOf = (labs: readonly string[]): string =>
    `${labs.filter((lab) => !extraCredit.includes(lab)).sort()}`;
  return lists.findLast(
    ({ kind, labs }) => kind === 'worksheet' && keyOf(labs) === keyOf(column.labs),
  );
}

/** @throws ClassError if the column's points are not the worksheet's maximum grade. */
export function refuseOtherMaximum({ title, points }: BookColumn, sheet: StoredList): void {
  const { maximum, file } = sheet;
  if (points === null || maximum === undefined || maximum.includes(points)) return;
  throw new ClassError(
    `${shownName(file)} has the maximum grade ${maximum.join(' or ')}, but you give ${inQuotes(title)} ${points} points; change your number, or change the assignment in Moodle, and add its new worksheet: --worksheet <csv>`,
  );
}

export const BYPASSED_WORKFLOW: Doubt = {
  cause:
    'The assignment has a marking workflow. An import into the gradebook would release each grade, and override those that are not released.',
  remedy: 'Return the grades with a new grading worksheet: --worksheet <csv>, without --export.',
};
