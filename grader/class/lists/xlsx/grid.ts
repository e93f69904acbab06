/** Arranges the cells of a sheet in rows and columns. */
import type { XmlElement } from '@rgrove/parse-xml';
import { meaningOf } from '../headings.ts';
import { TITLE_ROWS_MAX } from '../table.ts';
import { type CellContext, cellText } from './cell-text.ts';
import { below, isSet } from './parts.ts';

export interface SheetGrid {
  /** The cells as text, with the empty rows. */
  readonly rows: readonly (readonly string[])[];
  /** The numbers of the rows that have a text but are hidden, for example by a filter. */
  readonly hidden: readonly number[];
}

/** The maximum number of cells in a sheet, from A1 to the last row and column with a text. */
const CELLS_MAX = 2_000_000;

export function gridOf(
  sheet: XmlElement,
  context: CellContext,
  refuse: (problem: string) => never,
): SheetGrid {
  const texts: string[][] = [];
  const hidden = new Set<number>();
  let [row, width] = [-1, 0];
  for (const line of below(sheet, 'sheetData', 'row')) {
    // The attribute `r` has the address, and counts from 1. A row or a cell without it follows the one before it.
    const rowNumber = Number(line.attributes['r']);
    row = rowNumber ? rowNumber - 1 : row + 1;
    let column = -1;
    for (const cell of below(line, 'c')) {
      [row, column] = placeOf(cell.attributes['r']) ?? [row, column + 1];
      const text = cellText(cell, context, (problem) =>
        refuse(`${problem}, in cell ${lettersOf(column)}${row + 1}`),
      );
      if (text === '') continue;
      width = Math.max(width, column + 1);
      if (width * Math.max(texts.length, row + 1) > CELLS_MAX) {
        refuse(`has a sheet with more than ${CELLS_MAX.toLocaleString('en')} cells`);
      }
      const cells = texts[row] ?? [];
      cells[column] = text;
      texts[row] = cells;
      if (isSet(line, 'hidden')) hidden.add(row + 1);
    }
  }
  // `texts` has holes for the empty rows and cells, which are filled here.
  const rows = Array.from(texts, (cells = []) =>
    Array.from({ length: width }, (_, at) => cells[at] ?? ''),
  );
  for (const { attributes } of below(sheet, 'mergeCells', 'mergeCell')) {
    fillMerged(rows, attributes['ref'] ?? '');
  }
  return { rows, hidden: [...hidden] };
}

/**
 * Copies the text of a merged cell, such as `A2:B3`, into each row that it spans. So a group's name that spans its
 * members counts for each of them. The text goes into the first column, and otherwise empty rows stay empty.
 */
function fillMerged(rows: readonly string[][], range: string): void {
  const [first, last] = range.split(':').map(placeOf);
  if (!first || !last) return;
  const [[top, left], [bottom, right]] = [first, last];
  const text = rows[top]?.[left] ?? '';
  // A heading that is two rows high is not copied, because its second row would become a student.
  const isHeading =
    rows.slice(0, TITLE_ROWS_MAX + 1).findIndex((cells) => meaningOf(cells[left] ?? '')) === top;
  for (const [at, cells] of rows.slice(top, bottom + 1).entries()) {
    // LibreOffice keeps the values that a merged cell covers.
    cells.fill('', left, right + 1);
    const isTopRow = at === 0;
    const getsCopy = !isHeading && cells.some(Boolean);
    if (text !== '' && (isTopRow || getsCopy)) cells[left] = text;
  }
}

/** Reads an address such as `AB12`. Both numbers count from 0. */
function placeOf(address = ''): readonly [row: number, column: number] | null {
  const [, letters, digits] = /^\$?([a-z]{1,3})\$?([1-9]\d*)$/i.exec(address) ?? [];
  if (letters === undefined) return null;
  // In base 36, `A` is 10. Minus 9, the letters count from 1.
  const column = [...letters].reduce((sum, one) => 26 * sum + Number.parseInt(one, 36) - 9, 0);
  return [Number(digits) - 1, column - 1];
}

/** Names a column as a spreadsheet does: 0 is `A`, and 26 is `AA`. */
function lettersOf(column: number): string {
  if (column < 0) return '';
  return (
    lettersOf(Math.floor(column / 26) - 1) + String.fromCharCode('A'.charCodeAt(0) + (column % 26))
  );
}
