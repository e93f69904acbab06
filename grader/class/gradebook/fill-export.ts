/**
 * Reads the export of a platform's gradebook, and writes the file to import.
 *
 * That file has only the columns and the students that get a new grade. Importing an empty cell erases a grade,
 * so the file has one only on Canvas, for a student who can still hand in.
 */
import { ClassError } from '../class-error.ts';
import { type CsvCell, csv } from '../formats/csv.ts';
import type { ClassList } from '../lists/class-list.ts';
import { columnsOf } from '../lists/columns.ts';
import type { ListColumn } from '../lists/layout.ts';
import { type DecimalMark, numbersIn } from '../lists/numbers.ts';
import { cellName, inQuotes, type TableRow } from '../lists/table.ts';
import { type BookCell, entryAt, isOpen } from './cell.ts';
import type { Facts } from './facts.ts';
import type { BookLine, PlatformSheet } from './lines.ts';
import {
  decimalMarkOfExport,
  gradeColumnsOf,
  MOODLE_GUARD,
  type Platform,
  platformOf,
} from './platforms.ts';
import { type GradeTarget, type TargetChoice, targetsOf } from './targets.ts';

export interface ExportSheet extends PlatformSheet<GradeTarget> {
  readonly platform: Platform;
  readonly mark: DecimalMark | null;
}

/**
 * Finds the platform of an export, and the columns that get grades.
 *
 * @param to - The platform that the user named, if any.
 * @throws ClassError if either is in doubt.
 */
export function readExportSheet(
  list: ClassList,
  choice: TargetChoice,
  to: string | undefined,
): ExportSheet {
  const platform = platformOf(list, to);
  const mark = decimalMarkOfExport(list);
  const source = { file: list.layout.file, columns: gradeColumnsOf(list, platform) };
  return {
    list,
    platform,
    mark,
    columns: targetsOf(source, choice),
    entryOf: ({ row }, { at }) => ({ text: entryAt(row, at), mark }),
  };
}

/**
 * Returns the CSV file, and the lines after it. In these, the grades of a row that the file leaves out are doubts.
 *
 * @throws ClassError if the export lacks what an import needs, or if nobody in it has results.
 */
export function writeImport(
  sheet: ExportSheet,
  decided: readonly BookLine[],
  facts: Facts,
): { readonly document: string; readonly lines: readonly BookLine[] } {
  const { list, platform } = sheet;
  const { file } = list.layout;
  const [leading, trailing] = platform.frame(list, columnsOf(list.layout));
  if (leading.length === 0) {
    throw new ClassError(
      `${file} lacks columns by which ${platform.name} recognizes a student; export it again, with the usernames`,
    );
  }
  if (!decided.some(({ account, row }) => account !== undefined && row !== undefined)) {
    // The results of anonymous submissions in Moodle have only the numbers of the participants.
    const hasNumbers = decided.some(({ account }) => account?.person.moodle !== undefined);
    const advice = hasNumbers
      ? "return the grades with the assignment's grading worksheet, --worksheet <csv>"
      : `grade again with --roster ${file}`;
    throw new ClassError(
      `nobody in ${file} has results; ${advice}, or name the export of this course`,
    );
  }
  const isMoodle = platform.name === 'moodle';
  if (isMoodle && trailing.length === 0)
    facts.state(
      `${file} has no column "${MOODLE_GUARD}", so Moodle cannot check that it is recent.`,
    );

  const changed = sheet.columns.filter((_, at) =>
    decided.some(({ cells }) => cells[at]?.kind === 'new'),
  );
  const inFile = ({ cells }: BookLine): readonly BookCell[] =>
    cells.filter(({ column }) => changed.some((one) => one === column));
  const lines = decided.map((line) =>
    inFile(line).some((cell) => contentOf(cell, sheet) === null) ? holdBack(line) : line,
  );
  const rows = lines.flatMap((line) => {
    const row = line.row?.row;
    if (row === undefined || line.cells.every(({ kind }) => kind !== 'new')) return [];
    const textAt = ({ at }: ListColumn): string => row.cells[at] ?? '';
    const grades = inFile(line).flatMap((cell) => contentOf(cell, sheet) ?? []);
    const last = trailing.map((one) => (isMoodle ? exportTime(file, row, one) : textAt(one)));
    return [[...leading.map(textAt), ...grades, ...last]];
  });
  const possible = [
    ...leading.map((_, at) => (at === 0 ? 'Points Possible' : '')),
    ...changed.map(({ points }) => points),
  ];
  const document = csv([
    [...leading, ...changed, ...trailing].map(({ heading }) => heading),
    ...(platform.name === 'canvas' ? [possible] : []),
    ...rows,
  ]);
  return { document, lines };
}

/** Returns the content of a cell in the file; `null` if it has none that is certain. */
function contentOf(cell: BookCell, { platform, mark }: ExportSheet): CsvCell | null {
  if (cell.kind === 'doubt') return null;
  if (cell.kind !== 'kept') return cell.grade;
  const { entry } = cell;
  // Canvas imports only the cells that differ from its own.
  if (isOpen(cell) && platform.name === 'canvas') return '';
  // A number is written without thousands separators, because Canvas reads `1,000` as 1.
  const [value, other] = numbersIn(entry, mark);
  return entry === '' || other !== undefined ? null : (value ?? { verbatim: entry });
}

/** Turns the new grades of a row that the file leaves out into doubts. */
function holdBack(line: BookLine): BookLine {
  const cells = line.cells.map((cell): BookCell => {
    if (cell.kind !== 'new') return cell;
    const { column } = cell;
    const doubt = {
      cause: ROW_LEFT_OUT,
      remedy: `Import this column by itself: add --lab ${column.labs.join(' ')}`,
    };
    return { column, kind: 'doubt', doubt };
  });
  return { ...line, cells };
}

const ROW_LEFT_OUT =
  'The row is left out, because another of its cells has no grade, and an empty cell would erase one.';

/** Returns the time of a Moodle export as plain seconds, which its import demands. */
function exportTime(file: string, row: TableRow, { at }: ListColumn): number {
  const text = row.cells[at] ?? '';
  const [seconds] = numbersIn(text);
  // A spreadsheet can have rounded the time to `1.8E+09`. It is exact only if the text still has all its digits.
  const digitsBeforeExponent = text.replace(/E.*|\D/gi, '');
  if (seconds !== undefined && digitsBeforeExponent.startsWith(`${seconds}`)) return seconds;
  throw new ClassError(
    `${cellName(file, row, at)}: ${inQuotes(text)} is not the exact time of the export, which Moodle needs to protect newer grades; export the gradebook again, and do not save it with a spreadsheet`,
  );
}
