/**
 * Handles the options of `class gradebook` that put grades into the instructor's own columns.
 *
 * By default, the command writes a new column for each lab. But the gradebook on a course platform may already have a
 * column such as "Raft 1", worth 20 points, for labs 2A and 2B. `--into` or the course file names such columns and
 * their labs, and `--out-of` gives their points. `--export` names the gradebook as the platform exported it, to be
 * filled in.
 */

import type { Account } from '../../class/gradebook/account.ts';
import { changesOf, fillExport } from '../../class/gradebook/fill.ts';
import { type ScaledColumn, UNNAMED_COLUMN } from '../../class/gradebook/final-grade.ts';
import { labIdsOf, warnOfMissingIds } from '../../class/gradebook/gradebook.ts';
import { withOwnColumns } from '../../class/gradebook/own-columns.ts';
import type { Remarks } from '../../class/gradebook/remarks.ts';
import {
  dueColumns,
  type TargetChoice,
  type WantedColumn,
  warnOfLabsWithoutColumn,
} from '../../class/gradebook/targets.ts';
import { type ClassList, classListOf } from '../../class/lists/class-list.ts';
import { describeList } from '../../class/lists/description.ts';
import { grouped } from '../../class/lists/match-rows.ts';
import { numbersIn } from '../../class/lists/numbers.ts';
import { inQuotes, readTable } from '../../class/lists/table.ts';
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import { columnChoice, readList } from '../common/list-options.ts';

/** Splits `2A+2B=Raft lab` into the labs and the column. A comma can take the place of the plus. */
const LABS_AND_COLUMN = /^(\w+(?:[+,]\w+)*)=(.+)$/s;

export interface ColumnOptions {
  readonly to?: string;
  readonly lab?: readonly string[];
  readonly export?: string;
  readonly into?: readonly string[];
  readonly outOf?: string;
  readonly columns?: readonly string[];
  readonly encoding?: string;
  readonly submitted?: readonly string[];
}

export interface ColumnContext {
  readonly course: Course | null;
  readonly remarks: Remarks;
}

/**
 * Returns the text of a file for the platform to import, with the grades in the instructor's columns. Returns `null` if
 * nothing asks for such columns, so that the caller writes another file.
 *
 * @throws UsageError if the file cannot be written without `--export`.
 */
export async function inOwnColumns(
  all: readonly Account[],
  options: ColumnOptions,
  { course, remarks }: ColumnContext,
): Promise<string | null> {
  const { to, export: file, into, outOf } = options;
  const choice = chooseColumns(options, course, labIdsOf(all));
  if (file !== undefined) {
    const list = await readExport(file, options);
    const isExport = true;
    for (const line of describeList(list, isExport)) remarks.print(line);
    return fillExport(all, list, { ...selectColumns(choice, options, all), to, remarks });
  }
  // Canvas and Moodle can also import named columns without an export.
  if ((to === 'canvas' || to === 'moodle') && choice.wanted.length > 0) {
    const graded = labIdsOf(all);
    const selected = selectColumns(choice, options, all);
    warnOfLabsWithoutColumn(graded, dueColumns(selected.wanted, graded), remarks);
    warnOfMissingIds(to, all, remarks);
    remarks.warn(
      'this file replaces all earlier entries of its students, also EX, and an empty cell erases a grade. To keep them, add --export <csv>.',
    );
    return withOwnColumns(all, to, selected, remarks);
  }
  // The caller fills the worksheet, and applies --out-of to it.
  if (to === 'moodle-worksheet' && into === undefined) return null;
  const platformNeedsExport = to === 'blackboard' || to === 'brightspace';
  const asksForOwnColumns = into !== undefined || outOf !== undefined;
  if (!platformNeedsExport && !asksForOwnColumns) return null;
  throw new UsageError(
    "This needs the platform's own columns. Export the gradebook there as CSV, and add --export <csv>",
  );
}

/**
 * Returns a function that lists a student's columns in the gradebook, each with its labs and points. Feedback uses them
 * to state the same grades as the gradebook. A column is left out if one of its labs was not graded.
 */
export async function scaledColumns(
  all: readonly Account[],
  options: ColumnOptions,
  { course, remarks }: ColumnContext,
): Promise<(student: Account) => readonly ScaledColumn[]> {
  const [graded, file] = [labIdsOf(all), options.export];
  const choice = chooseColumns(options, course, graded);
  if (file !== undefined) {
    const list = await readExport(file, options);
    const filling = { ...selectColumns(choice, options, all), to: options.to, remarks };
    const { targets, changes } = changesOf(all, list, filling);
    // The import leaves some cells as they are, such as that of an excused student. The feedback needs their content.
    const keptCells = changes.flat().filter(({ grade }) => grade === null);
    const keptBy = grouped(keptCells, ({ student }) => [student]);
    return (student) =>
      targets.map((target) => {
        const keptCell = keptBy(student).find((cell) => cell.target === target);
        // An empty cell counts as no entry.
        return { ...target, title: target.column.title, kept: keptCell?.before || undefined };
      });
  }
  const { wanted, outOf } = choice;
  const columns = wanted
    .filter(({ labs }) => labs.every((lab) => graded.includes(lab)))
    .map(({ column, labs, points }) => ({
      title: column,
      labs: labs.length === 0 ? graded : labs, // A column that names no lab has them all.
      points: outOf ?? points,
    }));
  // --out-of alone scales the sum of all labs.
  if (columns.length === 0 && outOf !== null)
    return () => [{ title: UNNAMED_COLUMN, labs: graded, points: outOf }];
  return () => columns;
}

/**
 * Applies `--lab`: keeps a column only if all of its labs are selected.
 *
 * @param all - The accounts, which already have only the selected labs.
 * @throws UsageError if no column is left.
 */
function selectColumns(
  choice: TargetChoice,
  { lab }: ColumnOptions,
  all: readonly Account[],
): TargetChoice {
  if (lab === undefined || choice.wanted.length === 0) return choice;
  const selected = labIdsOf(all);
  const wanted = choice.wanted.filter(({ labs }) => labs.every((id) => selected.includes(id)));
  if (wanted.length > 0) return { ...choice, wanted };
  const needs = choice.wanted.map(
    ({ column, labs }) => `${inQuotes(column)} needs lab ${labs.join(' + ')}`,
  );
  throw new UsageError(
    `--lab ${lab.join(' ')} selects no whole column: ${needs.join(', ')}. Name all labs of a column, or choose another with --into.`,
  );
}

/**
 * Returns the columns to fill: those of `--into`, or else those of the course file.
 *
 * A column of the course can have labs that give extra credit. They join its labs only if they were graded, so that the
 * column can be filled before they have results.
 */
function chooseColumns(
  { into, outOf }: ColumnOptions,
  course: Course | null,
  graded: readonly string[],
): TargetChoice {
  const isGraded = (lab: string): boolean => graded.includes(lab);
  const columns = course?.columns.map(({ labs, extraCredit = [], ...column }) => ({
    ...column,
    labs: labs.some(isGraded) ? [...labs, ...extraCredit.filter(isGraded)] : labs,
  }));
  return { wanted: into?.map(parseInto) ?? columns ?? [], outOf: pointsOf(outOf) };
}

/**
 * Reads the file of `--export`. `--columns` describes this file, unless there are lists of `--submitted` to describe.
 */
async function readExport(file: string, options: ColumnOptions): Promise<ClassList> {
  const columns = columnChoice(options.submitted === undefined ? options.columns : []);
  return classListOf(readTable(await readList(file, options.encoding), file), columns);
}

/** Parses a value of `--into`: `Raft lab`, `2A=Raft lab` or `2A+2B=Raft lab`. */
function parseInto(word: string): WantedColumn {
  const [, labs, column = word] = LABS_AND_COLUMN.exec(word) ?? [];
  return { column, points: null, labs: [...new Set(labs?.toUpperCase().split(/[+,]/))] };
}

/** Parses `--out-of`. Refuses a number whose value depends on the country, such as `1,000`. */
export function pointsOf(text: string | undefined): number | null {
  if (text === undefined) return null;
  const [points = 0, other] = numbersIn(text);
  if (other !== undefined) {
    // With four decimals, the second reading cannot be taken for thousands.
    const exact = Number.isInteger(other) ? other : other.toFixed(4);
    throw new UsageError(
      `--out-of ${text} can mean ${points} or ${other}. Write ${points} or ${exact}.`,
    );
  }
  if (points > 0) return points;
  throw new UsageError(`--out-of must be a number above 0, not "${text}".`);
}
