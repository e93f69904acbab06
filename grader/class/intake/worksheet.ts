/** The columns of Moodle's grading worksheet. Its headings depend on the language of the site, but its cells do not. */

/** Column indexes, from 0. */
export interface WorksheetColumns {
  /** Has cells such as `Participant 1234501`. */
  readonly identifier: number;
  /** The maximum grade. The grade is directly left of it. */
  readonly maximum: number;
  /** The time of the submission; `null` if the column was removed. */
  readonly submitted: number | null;
}

/** Returns `null` if the table is not a worksheet. Its first row has the headings. */
export function worksheetColumns([
  head = [],
  ...rows
]: readonly (readonly string[])[]): WorksheetColumns | null {
  const columns = head.map((_, at) => rows.map((row) => row[at]?.trim() ?? ''));
  const allMatch = (at: number, pattern: RegExp): boolean =>
    columns[at]?.every((cell) => pattern.test(cell)) === true;
  const identifier = columns.findIndex((_, at) => allMatch(at, /^\D+\d+$/));
  // The grade may already be filled in. Spreadsheets save `100.00` as `100`.
  const maximum = columns.findLastIndex(
    (cells, at) =>
      new Set(cells).size === 1 && allMatch(at, /^\d+([.,]\d+)?$/) && allMatch(at - 1, /^[\d.,]*$/),
  );
  if (rows.length === 0 || identifier === -1 || maximum < 1) return null;
  const submitted = columns.findIndex((_, at) => at > maximum && allMatch(at, /^-$|\d:\d\d/));
  return { identifier, maximum, submitted: submitted === -1 ? null : submitted };
}
