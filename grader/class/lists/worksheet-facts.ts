/** Reads what Moodle's grading worksheet says besides the times: the grades, their maximum, the workflow and who is late. */
import { type DelayUnit, delaySpans, unitIn } from './delay.ts';
import type { ListLayout } from './layout.ts';
import type { TableRow } from './table.ts';
import { findWorksheet, isLocked, maximumOf, type Worksheet } from './worksheet.ts';

export interface WorksheetFacts {
  readonly maximum: readonly number[] | undefined;
  readonly hasWorkflow: boolean;
  /** Returns the entry of a row; empty without one, and if Moodle's gradebook overrides it. */
  gradeOf(row: TableRow): string;
  /** For a row with an upload. */
  latenessOf(row: TableRow): Lateness;
  /** For a row without one. See `overdue` in `TimeRow`. */
  overdueOf(row: TableRow): number | undefined;
}

export interface Lateness {
  /**
   * The numbers in a status of Moodle such as `1 day 9 hours late`. Empty if the status calls the upload on time, and
   * absent if it says neither.
   */
  readonly lateBy?: readonly number[] | undefined;
  /** The unit of the first of these numbers, if the kit knows its language. */
  readonly lateUnit?: DelayUnit | undefined;
}

/** @param statusOf - Returns the cells of a row that can have its status. */
export function worksheetFacts(
  { file, head, body }: ListLayout,
  statusOf: (row: TableRow) => readonly string[],
): WorksheetFacts {
  const sheet = head && findWorksheet({ file, rows: [head, ...body] });
  // The first part of a status is the state of the submission. A name or a group has no further parts.
  const remarksOf = (row: TableRow): readonly string[] =>
    statusOf(row).flatMap((cell) => cell.split(/ -(?= |$)/).slice(1));
  // Moodle 4 ends each status with empty remarks. Without them or any delay, the list may not state delays at all.
  const statesDelays = body.some((row) => remarksOf(row).some((one) => one === '' || isDelay(one)));
  return {
    maximum: sheet ? maximumOf(sheet).values : undefined,
    hasWorkflow: sheet !== null && hasWorkflow(sheet),
    gradeOf: (row) =>
      sheet === null || isLocked(row, sheet)
        ? ''
        : (row.cells[sheet.grade] ?? '').replace(/^-$/, ''),
    latenessOf(row) {
      const delay = remarksOf(row).find(isDelay);
      if (delay === undefined) return statesDelays ? { lateBy: [] } : {};
      if (/\bearly\b/i.test(delay)) return { lateBy: [] };
      return { lateBy: numbersOf(delay), lateUnit: unitIn(delay) };
    },
    overdueOf(row) {
      const delay = remarksOf(row).find(isDelay) ?? '';
      const unit = unitIn(delay);
      return unit && delaySpans(numbersOf(delay), unit)[0]?.from;
    },
  };
}

function numbersOf(delay: string): readonly number[] {
  return delay.match(/\d+/g)?.map(Number) ?? [];
}

/** True for a remark such as `1 day 9 hours late`, in any language. The date of an extension has a year. */
function isDelay(remark: string): boolean {
  return /^\D*\d{1,3}\D+(\d{1,3}\D+)?$/.test(remark);
}

/** The state of the workflow follows the maximum grade. Then come "Grade can be changed" and the time of the upload. */
function hasWorkflow({ head, maximum, submitted }: Worksheet): boolean {
  return submitted === maximum + 3 || head.cells.some((heading) => /workflow/i.test(heading));
}
