/** Formulas of a workbook that have no stored result. They are an error only where a command reads them. */
import { ClassError } from '../class-error.ts';
import { cellName, type TableRow } from './table.ts';

/** The text of such a cell. */
export const UNCALCULATED = '#UNCALCULATED!';

/** @throws ClassError if a column that is read has such a cell. By default, all columns are read. */
export function refuseUncalculated(
  file: string,
  rows: readonly TableRow[],
  isRead: (column: number) => boolean = () => true,
): void {
  for (const row of rows) {
    const at = row.cells.findIndex((cell, column) => cell === UNCALCULATED && isRead(column));
    if (at === -1) continue;
    throw new ClassError(
      `${cellName(file, row, at)} has a formula that was never calculated; open the file in a spreadsheet and save it as "CSV UTF-8"`,
    );
  }
}
