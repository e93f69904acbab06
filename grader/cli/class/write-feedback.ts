/**
 * Writes the zip of `class gradebook --to canvas-feedback` or `moodle-feedback`, with feedback for each student.
 *
 * The feedback ends with the student's grades as the platform's gradebook shows them, such as 18 of 20 points in the
 * column "Raft 1". So this file also finds those columns, from the same options as the import of the grades.
 */
import type { ResultsDirectory } from '../../class/directory.ts';
import { type Account, totalOf } from '../../class/gradebook/account.ts';
import { canvasFeedbackZip } from '../../class/gradebook/canvas-feedback.ts';
import { gradingsOf, writeFeedback } from '../../class/gradebook/feedback.ts';
import type { ScaledColumn } from '../../class/gradebook/final-grade.ts';
import { labIdsOf, onlyLabs } from '../../class/gradebook/gradebook.ts';
import { feedbackZip, worksheetColumn } from '../../class/gradebook/moodle.ts';
import type { Remarks } from '../../class/gradebook/remarks.ts';
import { printable } from '../../class/intake/unreadable.ts';
import { type CsvTable, readTable } from '../../class/lists/table.ts';
import { readList } from '../common/list-options.ts';
import { type ColumnContext, pointsOf, scaledColumns } from './grade-columns.ts';
import {
  CANVAS_FEEDBACK,
  type GradebookOptions,
  MOODLE_FEEDBACK,
  WORKSHEET,
} from './gradebook-options.ts';

/** The course platform of each feedback format. A file of `--export` is read as an export of that platform. */
const PLATFORM_OF: Readonly<Record<string, string>> = {
  [CANVAS_FEEDBACK]: 'canvas',
  [MOODLE_FEEDBACK]: 'moodle',
};

/**
 * Returns the content of the zip.
 *
 * @param all - The accounts. With `--lab`, they have only those labs, and the labs that give extra credit for them.
 */
export async function writeFeedbackZip(
  all: readonly Account[],
  options: GradebookOptions,
  context: ColumnContext & { readonly directories: readonly ResultsDirectory[] },
): Promise<Uint8Array> {
  const { to, audience, lab } = options;
  const { remarks } = context;
  const ids = lab ?? labIdsOf(all);
  const extraCredit = labIdsOf(all).filter((id) => !ids.includes(id));
  const directories =
    lab === undefined ? context.directories : gradingsOf(lab, context.directories, extraCredit);
  const columnsOf = await readColumns(all, options, context);
  // All students have the same columns, so the first student stands for all.
  const columns = all.slice(0, 1).flatMap(columnsOf);
  if (columns.length === 0 || columns.some(({ points }) => points === null))
    remarks.print(
      "The feedback ends with the labs' points. If your gradebook scales them, add the --export, --worksheet or --out-of of its import.",
    );
  const sources = { directories, audience, columnsOf };
  if (to === CANVAS_FEEDBACK) return canvasFeedbackZip(all, ids, sources, remarks);

  // The rest is for Moodle.
  if (options.export === undefined && options.worksheet === undefined)
    warnOfWorksheetMaximum(all, columns, remarks);
  const texts = new Map<string, string>();
  for (const account of all)
    texts.set(account.id, (await writeFeedback(account, ids, sources)).text);
  // Moodle matches a file to a student by a participant or group number, which differs between assignments. `onlyLabs`
  // takes the numbers from these labs, and not from a lab that only gives extra credit.
  return feedbackZip(onlyLabs(ids, all), texts, remarks);
}

/**
 * Warns of students whose points are above a column's maximum, as with extra credit. Moodle's gradebook accepts such a
 * grade, but its grading worksheet does not. An import by worksheet would then disagree with the feedback.
 */
function warnOfWorksheetMaximum(
  all: readonly Account[],
  columns: readonly ScaledColumn[],
  remarks: Remarks,
): void {
  const isAbove = (account: Account, { labs }: Pick<ScaledColumn, 'labs'>): boolean => {
    const { points, possible } = totalOf(account.labs.filter(({ id }) => labs.includes(id)));
    return points !== null && points > possible;
  };
  // Without columns, the feedback states one sum of all labs.
  const sums = columns.length === 0 ? [{ labs: labIdsOf(all) }] : columns;
  const aboveMaximum = all.filter((account) => sums.some((sum) => isAbove(account, sum)));
  remarks.warn(
    'this feedback states a grade above the maximum, which a worksheet cannot have. If you import one, add --worksheet <csv>',
    aboveMaximum.map(({ id }) => printable(id)),
  );
}

/**
 * Returns a function that lists a student's columns in the gradebook. They come from Moodle's grading worksheet, which
 * is for one assignment and so gives one column, or else from `--export`, `--into` and the course file.
 */
export async function readColumns(
  all: readonly Account[],
  options: GradebookOptions,
  context: ColumnContext,
): Promise<(account: Account) => readonly ScaledColumn[]> {
  const { to = '', outOf } = options;
  const sheet = await readWorksheetOption(options);
  // If the feedback has both a worksheet and an export, the export has the columns. The worksheet then only supplies
  // the submission times.
  if (sheet !== null && (to === WORKSHEET || options.export === undefined)) {
    const columnOf = worksheetColumn(all, sheet, context.remarks, pointsOf(outOf));
    return (account) => [columnOf(account)];
  }
  const platform = PLATFORM_OF[to];
  return scaledColumns(all, platform ? { ...options, to: platform } : options, context);
}

/** Reads the worksheet that the grades go into, if there is one. */
export async function readWorksheetOption({
  to,
  worksheet,
  encoding,
}: GradebookOptions): Promise<CsvTable | null> {
  if (worksheet === undefined || (to !== WORKSHEET && to !== MOODLE_FEEDBACK)) return null;
  return readTable(await readList(worksheet, encoding), worksheet);
}
