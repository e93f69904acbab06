/**
 * Checks an import into Moodle's gradebook against the assignment's grading worksheet. An export lacks three facts that
 * the worksheet has: the maximum grade, the marking workflow, and the grades that are not released yet.
 */

import { ClassError } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import { numbersIn } from '../lists/numbers.ts';
import { inQuotes } from '../lists/table.ts';
import type { StoredList } from '../term-file/format.ts';
import type { LabAccount } from './account.ts';
import type { BookColumn, CellEntry, CellObstacle } from './cell.ts';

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

const USE_WORKSHEET =
  'Return the grades with a new grading worksheet: --worksheet <csv>, without --export.';

/** Doubts a new grade for a cell of an export, if it could override a grade that only the worksheet shows. */
export function doubtAboutOverride(
  { text, origin }: CellEntry,
  labs: readonly LabAccount[],
  { hasWorkflow, file }: StoredList,
): CellObstacle | undefined {
  if (hasWorkflow) {
    return {
      cause:
        'The assignment has a marking workflow. An import into the gradebook would release each grade, and override those that are not released.',
      remedy: USE_WORKSHEET,
    };
  }
  const listed = labs.find(({ listedEntry }) => listedEntry?.text)?.listedEntry;
  const isFirstGrade = text === '' && origin?.kind === 'other' && origin.grade === undefined;
  if (listed === undefined || !isFirstGrade) return undefined;
  const [grade, other] = numbersIn(listed.text);
  return {
    cause: 'The worksheet has a grade that the export does not show.',
    remedy: USE_WORKSHEET,
    detail: `${listed.text} in ${file}`,
    harmlessGrade: other === undefined ? grade : undefined,
  };
}
