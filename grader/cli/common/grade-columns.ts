/** The options of `class gradebook` that put grades into the instructor's own columns. */
import { resolve } from 'node:path';
import { fillExport } from '../../class/gradebook/fill.ts';
import type { KeptStudent } from '../../class/gradebook/late.ts';
import { withOwnColumns } from '../../class/gradebook/own-columns.ts';
import type { WantedColumn } from '../../class/gradebook/targets.ts';
import { classListOf } from '../../class/lists/class-list.ts';
import { describeList } from '../../class/lists/description.ts';
import { numbersIn } from '../../class/lists/numbers.ts';
import { readTable } from '../../class/lists/table.ts';
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import { columnChoice, readList } from './list-options.ts';

export interface ColumnOptions {
  readonly to?: string;
  readonly out?: string;
  readonly export?: string;
  readonly into?: readonly string[];
  readonly outOf?: string;
  readonly columns?: readonly string[];
  readonly encoding?: string;
  readonly submitted?: readonly string[];
}

/** Returns the file to import, or `null` if neither the options nor the course ask for own columns. */
export async function inOwnColumns(
  all: readonly KeptStudent[],
  options: ColumnOptions,
  course: Course | null,
): Promise<string | null> {
  const { to, out, export: file, into, outOf } = options;
  const choice = {
    wanted: into?.map(wantedColumn) ?? course?.columns ?? [],
    outOf: pointsOf(outOf),
  };
  if (file !== undefined) {
    if (out !== undefined && resolve(out) === resolve(file)) {
      throw new UsageError(
        `--out would overwrite ${file}, your copy of the earlier grades. Name another file.`,
      );
    }
    const columns = columnChoice(options.submitted === undefined ? options.columns : []);
    const list = classListOf(readTable(await readList(file, options.encoding), file), columns);
    for (const line of describeList(list, true)) console.error(line);
    return fillExport(all, list, { ...choice, to, print: console.error });
  }
  if ((to === 'canvas' || to === 'moodle') && choice.wanted.length > 0)
    return withOwnColumns(all, to, choice);
  if (to === 'moodle-worksheet' && into === undefined) return null;
  if (to !== 'blackboard' && to !== 'brightspace' && (into ?? outOf) === undefined) return null;
  throw new UsageError(
    "This needs the platform's own columns. Export the gradebook there as CSV, and add --export <csv>",
  );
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
