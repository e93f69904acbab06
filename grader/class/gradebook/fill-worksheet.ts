/**
 * Reads and fills Moodle's grading worksheet, a CSV file with a row for each participant of one assignment.
 *
 * Moodle identifies a student by a participant number, which differs in each assignment. So these numbers say which
 * results a worksheet belongs to.
 */
import { ClassError } from '../class-error.ts';
import { type CsvCell, csv } from '../formats/csv.ts';
import { type ClassList, classListOf } from '../lists/class-list.ts';
import type { ColumnChoice } from '../lists/columns.ts';
import { REOPENED } from '../lists/moodle-words.ts';
import { type CsvTable, cellName, inQuotes, type TableRow } from '../lists/table.ts';
import { isLocked, maximumOf, readWorksheet, type Worksheet } from '../lists/worksheet.ts';
import { zoneOf } from '../times.ts';
import { minuteOf } from '../uploads/uploads.ts';
import { entryAt } from './cell.ts';
import type { Facts } from './facts.ts';
import { UNNAMED_COLUMN } from './final-grade.ts';
import type { GradedClass } from './grading.ts';
import { MINUTE_MS } from './late/late-policy.ts';
import { isWorksheetOf } from './late/listed-times.ts';
import type { BookLine, PlatformSheet } from './lines.ts';
import { WORKSHEET_ZERO } from './plain-entry.ts';
import { scaleOf, type TargetChoice } from './targets.ts';
import { asHtml, tutorsWordsIn, updateComment } from './worksheet-comment.ts';

export interface AssignmentSheet {
  readonly worksheet: Worksheet;
  readonly list: ClassList;
  /** The gradings of its assignment. */
  readonly gradings: readonly GradedClass[];
}

/** @throws ClassError if the table is not the worksheet of one of these gradings. */
export function readAssignmentSheet(
  table: CsvTable,
  all: readonly GradedClass[],
  columns: ColumnChoice = new Map(),
): AssignmentSheet {
  const worksheet = readWorksheet(table);
  // The column of participant numbers is named as with `--columns`, which counts from 1.
  const list = classListOf(table, new Map([...columns, ['moodle', `${worksheet.identifier + 1}`]]));
  const people = list.students.map(({ person }) => person);
  const gradings = all.filter((grading) => isWorksheetOf(grading, people));
  if (gradings.length > 0) return { worksheet, list, gradings };
  throw new ClassError(
    `the participant numbers of ${table.file} are not those of ${all.map(({ path }) => path).join(' or ')}; each assignment in Moodle has its own. Name its worksheet, or run \`class regrade\` with --roster <grading worksheet>`,
  );
}

/**
 * Describes the worksheet as a gradebook with one column, which adds up the selected labs.
 *
 * @throws ClassError if its maximum grade is ambiguous, or is not that of `--out-of` or of the course's column.
 */
export function asPlatformSheet(
  { worksheet, list }: AssignmentSheet,
  { wanted, selected, outOf }: TargetChoice,
): PlatformSheet {
  const { head, grade, maximum } = worksheet;
  const { file } = list.layout;
  const { text, values, mark } = maximumOf(worksheet);
  const inCourse = wanted.find(({ labs }) => `${labs.toSorted()}` === `${selected.toSorted()}`);
  const named = outOf ?? inCourse?.points ?? null;
  if (outOf === null && named !== null && !values.includes(named)) {
    throw new ClassError(
      `${file} has the maximum grade ${text}, but the course gives ${inQuotes(inCourse?.column ?? '')} ${named} points; change one of the two`,
    );
  }
  const points = scaleOf(
    { title: head.cells[maximum] ?? '', points: { text, values } },
    named,
    file,
  );
  return {
    list,
    columns: [{ title: UNNAMED_COLUMN, labs: selected, points }],
    entryOf({ row, submitted }) {
      const isReopened = isReopenedRow(row, worksheet);
      const time = row.cells[(isReopened ? worksheet.submitted : worksheet.graded) ?? -1];
      return {
        ...{ text: entryAt(row, grade), mark, isReopened },
        changedAt: time?.match(/.*\d.*/)?.[0],
        isLocked: isLocked(row, worksheet),
        hasUpload: /\d/.test(submitted ?? ''),
      };
    },
  };
}

export interface WorksheetRules {
  readonly facts: Facts;
  /** The due date of the assignment, whose time zone is that of the worksheet. */
  readonly due: string | null;
  /** False if the course says that a grade opens no further attempt. */
  readonly mayReopen: boolean;
}

/**
 * Returns the worksheet with only the rows whose grade or comment changes.
 *
 * @throws ClassError if the time of a grade cannot be read.
 */
export function writeWorksheet(
  { worksheet, list }: AssignmentSheet,
  lines: readonly BookLine[],
  rules: WorksheetRules,
): string {
  const { facts, due } = rules;
  const { head, grade, graded, comments } = worksheet;
  const { file } = list.layout;
  if (comments === null) facts.state(`${file} has no column for feedback comments.`);
  const changes = lines.flatMap((line) => changeOf(line, worksheet) ?? []);
  const hasComments = comments !== null && keepsComments(changes, rules);
  const rows = changes
    .filter(({ isNew, comment, isOfTutor }) => isNew || (hasComments && comment && !isOfTutor))
    .map((change) => {
      const { cells, raw = cells } = change.row;
      const row: CsvCell[] = head.cells.map((_, at) => raw[at] ?? '');
      row[grade] = change.grade || WORKSHEET_ZERO;
      if (graded !== null) row[graded] = timeForMoodle(change.row, graded, { file, due });
      if (comments !== null) row[comments] = change.comment ?? asHtml(cells[comments] ?? '');
      return row;
    });
  const isWritten = (_: CsvCell, at: number): boolean => hasComments || at !== comments;
  return csv([head.cells, ...rows].map((row) => row.filter(isWritten)));
}

/** The kit's grade and comment for a row of the worksheet. */
interface RowChange {
  readonly student: string;
  readonly row: TableRow;
  readonly grade: number;
  /** False if the row has this grade already. */
  readonly isNew: boolean;
  /** `null` if the row needs no new comment. */
  readonly comment: string | null;
  /** True if its comment has a tutor's words. */
  readonly isOfTutor: boolean;
}

function isReopenedRow({ cells }: TableRow, { maximum }: Worksheet): boolean {
  return cells.slice(0, maximum).some((text) => REOPENED.test(text));
}

function changeOf(line: BookLine, worksheet: Worksheet): RowChange | null {
  const { comments } = worksheet;
  const { account, row: listed } = line;
  const [cell] = line.cells;
  if (account === undefined || listed === undefined || cell === undefined) return null;
  if (cell.kind === 'kept' || cell.kind === 'doubt') return null;
  const old = listed.row.cells[comments ?? -1] ?? '';
  // A comment alone would give the empty attempt an empty grade, and erase the earlier one from the gradebook.
  const isHidden = cell.kind === 'equal' && isReopenedRow(listed.row, worksheet);
  return {
    student: account.id,
    row: listed.row,
    grade: cell.grade,
    isNew: cell.kind !== 'equal',
    comment: comments === null || isHidden ? null : updateComment(old, account, cell),
    isOfTutor: tutorsWordsIn(old) !== '',
  };
}

/**
 * True if the file can have its column of comments. A new grade rules that out in two cases:
 *
 * - If Moodle grants attempts automatically, the grade opens the next one. The comment would go there, and erase the
 *   grade from the gradebook.
 * - The worksheet has a tutor's comment without its links, and without any text that looks like a tag. Moodle would
 *   store that in its place.
 */
function keepsComments(
  changes: readonly RowChange[],
  { facts, mayReopen }: WorksheetRules,
): boolean {
  const ofTutors = changes.filter(({ isOfTutor }) => isOfTutor);
  facts.list(
    "These comments have a tutor's words and an earlier grade, so correct them on the grading page",
    ofTutors.filter(({ comment }) => comment !== null).map(({ student }) => student),
  );
  if (mayReopen && changes.some(({ isNew }) => isNew)) {
    facts.state(
      'The file has no comments, because with automatic attempts they erase a new grade. If the assignment has one attempt, or you grant them manually, add "moodleAttempts: manual" to the course file. Otherwise return them with --to moodle-feedback.',
    );
    return false;
  }
  const endangered = ofTutors.filter(({ isNew }) => isNew).map(({ student }) => student);
  if (endangered.length === 0) return true;
  facts.list("The file has no comments, because Moodle would damage a tutor's for", endangered);
  if (changes.some(({ comment, isOfTutor }) => comment !== null && !isOfTutor))
    facts.state('For the other comments, import it, and repeat this command with a new worksheet.');
  return false;
}

/**
 * Rewrites the time of a student's grade. Moodle skips a row whose time is older than its own record, which protects a
 * newer grade. It writes that time in the language and zone of the teacher, but reads it in English and in its own zone.
 */
function timeForMoodle(
  row: TableRow,
  column: number,
  { file, due }: { readonly file: string; readonly due: string | null },
): string {
  const text = row.cells[column] ?? '';
  if (!/\d/.test(text)) return text;
  // An offset alone may not hold on the day of the grade.
  const zone = zoneOf(due ?? '');
  const isZoneKnown = zone?.includes('/') === true;
  const minute = minuteOf(text, isZoneKnown ? zone : undefined);
  if (Number.isNaN(minute)) {
    throw new ClassError(
      `${cellName(file, row, column)}: the time ${inQuotes(text)} cannot be read, so Moodle would skip this row; switch Moodle to English, and name a new worksheet as Moodle writes it`,
    );
  }
  const time = new Date(minute * MINUTE_MS).toISOString().slice(0, 16).replace('T', ' ');
  return isZoneKnown ? `${time} UTC` : time;
}
