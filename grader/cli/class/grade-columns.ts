/** The options of `class gradebook` that put grades into the instructor's own columns. */

import type { Account } from '../../class/gradebook/account.ts';
import { fillExport } from '../../class/gradebook/fill.ts';
import { labIdsOf, missingIds } from '../../class/gradebook/gradebook.ts';
import { withOwnColumns } from '../../class/gradebook/own-columns.ts';
import { gradeColumnsOf, platformOf } from '../../class/gradebook/platforms.ts';
import type { ScaledColumn } from '../../class/gradebook/reasons.ts';
import {
  dueColumns,
  labsWithoutColumn,
  type TargetChoice,
  targetsOf,
  type WantedColumn,
} from '../../class/gradebook/targets.ts';
import { type ClassList, classListOf } from '../../class/lists/class-list.ts';
import { describeList } from '../../class/lists/description.ts';
import { numbersIn } from '../../class/lists/numbers.ts';
import { readTable } from '../../class/lists/table.ts';
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import { columnChoice, readList } from '../common/list-options.ts';

export interface ColumnOptions {
  readonly to?: string;
  readonly export?: string;
  readonly into?: readonly string[];
  readonly outOf?: string;
  readonly columns?: readonly string[];
  readonly encoding?: string;
  readonly submitted?: readonly string[];
}

/** Returns the file to import, or `null` if neither the options nor the course ask for own columns. */
export async function inOwnColumns(
  all: readonly Account[],
  options: ColumnOptions,
  course: Course | null,
): Promise<string | null> {
  const { to, export: file, into, outOf } = options;
  const choice = choiceOf(options, course);
  if (file !== undefined) {
    const list = await readExport(file, options);
    for (const line of describeList(list, true)) console.error(line);
    return fillExport(all, list, { ...choice, to, print: console.error });
  }
  if ((to === 'canvas' || to === 'moodle') && choice.wanted.length > 0) {
    const graded = labIdsOf(all);
    const lines = [
      ...labsWithoutColumn(graded, dueColumns(choice.wanted, graded)),
      ...missingIds(to, all),
    ];
    for (const line of lines) console.error(line);
    return withOwnColumns(all, to, choice);
  }
  if (to === 'moodle-worksheet' && into === undefined) return null;
  if (to !== 'blackboard' && to !== 'brightspace' && (into ?? outOf) === undefined) return null;
  throw new UsageError(
    "This needs the platform's own columns. Export the gradebook there as CSV, and add --export <csv>",
  );
}

/** Returns the columns that have all their labs and a known scale, for the account of one student. */
export async function scaledColumns(
  all: readonly Account[],
  options: ColumnOptions,
  course: Course | null,
): Promise<readonly ScaledColumn[]> {
  const [choice, graded, file] = [choiceOf(options, course), labIdsOf(all), options.export];
  if (file !== undefined) {
    const list = await readExport(file, options);
    const columns = gradeColumnsOf(list, platformOf(list, options.to));
    return targetsOf({ file, columns, graded }, choice).map((one) => ({
      ...one,
      title: one.column.title,
    }));
  }
  return choice.wanted.flatMap(({ column: title, labs, points: own }) => {
    const points = choice.outOf ?? own;
    if (points === null || labs.some((lab) => !graded.includes(lab))) return [];
    return { title, points, labs: labs.length === 0 ? graded : labs };
  });
}

function choiceOf({ into, outOf }: ColumnOptions, course: Course | null): TargetChoice {
  return { wanted: into?.map(wantedColumn) ?? course?.columns ?? [], outOf: pointsOf(outOf) };
}

async function readExport(file: string, options: ColumnOptions): Promise<ClassList> {
  const columns = columnChoice(options.submitted === undefined ? options.columns : []);
  return classListOf(readTable(await readList(file, options.encoding), file), columns);
}

/** Reads `Raft lab`, `2A=Raft lab` or `2A+2B=Raft lab`. */
function wantedColumn(word: string): WantedColumn {
  const [, labs, column = word] = /^(\w+(?:[+,]\w+)*)=(.+)$/s.exec(word) ?? [];
  return { column, points: null, labs: [...new Set(labs?.toUpperCase().split(/[+,]/))] };
}

/** Reads `--out-of`. */
export function pointsOf(text: string | undefined): number | null {
  if (text === undefined) return null;
  const [points = 0, other] = numbersIn(text);
  if (other !== undefined) {
    const exact = Number.isInteger(other) ? other : other.toFixed(4);
    throw new UsageError(
      `--out-of ${text} can mean ${points} or ${other}. Write ${points} or ${exact}.`,
    );
  }
  if (points > 0) return points;
  throw new UsageError(`--out-of must be a number above 0, not "${text}".`);
}
