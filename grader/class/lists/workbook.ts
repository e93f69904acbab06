/** Reads the cells of an Excel workbook (.xlsx). */
import { zipSync } from 'fflate';
import { readXlsx } from 'hucre/xlsx';
import { ClassError } from '../class-error.ts';
import { allFilesIn } from '../intake/archives.ts';
import { printable } from '../intake/unreadable.ts';
import { TABLE_BYTES_MAX } from './table.ts';

export interface WorkbookSheet {
  /** The cells as text, with the empty rows. */
  readonly rows: readonly (readonly string[])[];
  /** The names of the visible sheets. The rows are from the first. */
  readonly names: readonly string[];
}

/** The maximum number of cells in a sheet, from A1 to its last row and column. Empty ones need memory too. */
const CELLS_MAX = 2_000_000;

/**
 * Reads the first visible sheet.
 *
 * @throws ClassError if the zip file is no workbook, is broken, or is too large.
 */
export async function readWorkbook(bytes: Buffer, file: string): Promise<WorkbookSheet> {
  const names: string[] = [];
  try {
    const { sheets } = await readXlsx(zipSync(await partsOf(bytes, file), { level: 0 }), {
      readStyles: true,
      sheets: ({ name, hidden, veryHidden }) => !hidden && !veryHidden && names.push(name) === 1,
    });
    const { rows = [], cells } = sheets[0] ?? {};
    const formatAt = (row: number, column: number): string =>
      cells?.get(`${row},${column}`)?.style?.numFmt ?? '';
    return {
      rows: rows.map((values, row) => values.map((one, at) => textOf(one, formatAt(row, at)))),
      names,
    };
  } catch (error) {
    if (error instanceof ClassError || !(error instanceof Error)) throw error;
    return refuse(file, `cannot be read as a workbook (${printable(error.message)})`);
  }
}

function refuse(file: string, problem: string): never {
  throw new ClassError(`${file} ${problem}; open it in a spreadsheet and save it as "CSV UTF-8"`);
}

/** Unpacks the XML files. The limits of the library are too wide for a small machine, so it gets only checked files. */
async function partsOf(bytes: Buffer, file: string): Promise<Record<string, Buffer>> {
  const all = await allFilesIn({ path: file, size: bytes.length, read: async () => bytes });
  const files = all.filter(({ path }) => /\.(xml|rels)$/i.test(path));
  if (!files.some(({ path }) => /workbook\w*\.xml$/i.test(path))) {
    refuse(file, 'is a zip file, or a workbook in another format than .xlsx');
  }
  if (files.reduce((sum, { size }) => sum + size, 0) > TABLE_BYTES_MAX) {
    refuse(file, `is larger than ${TABLE_BYTES_MAX / 1e6} MB when it is unpacked`);
  }
  const parts: Record<string, Buffer> = {};
  for (const { path, read } of files) {
    const content = await read();
    if (spanOf(content.toString('latin1')) > CELLS_MAX) {
      refuse(file, `has a sheet with more than ${CELLS_MAX.toLocaleString('en')} cells`);
    }
    parts[path] = content;
  }
  return parts;
}

/** Returns the number of cells from A1 to the last row and column that an address such as `r="AB12"` names. */
function spanOf(xml: string): number {
  let [height, width] = [0, 0];
  for (const [, letters = '', digits] of xml.matchAll(/\sr\s*=\s*["']\$?([a-z]+)\$?(\d+)/gi)) {
    const column = [...letters].reduce((sum, one) => 26 * sum + Number.parseInt(one, 36) - 9, 0);
    [height, width] = [Math.max(height, Number(digits)), Math.max(width, column)];
  }
  return height * width;
}

/** Writes a value as the sheet shows it. Dates have no time zone, and the library returns them as UTC. */
function textOf(value: unknown, format: string): string {
  if (value instanceof Date) {
    const time = new Date(Math.round(value.getTime() / 1000) * 1000).toISOString();
    const [day = '', clock = ''] = time.split(/[T.]/);
    return clock === '00:00:00' && !/h/i.test(format) ? day : `${day} ${clock}`;
  }
  if (typeof value !== 'number') return `${value ?? ''}`;
  // Spreadsheets keep 15 digits. The format `00000` shows the leading zeros of an id.
  const text = `${Number(value.toPrecision(15))}`;
  return /^0+$/.test(format) ? text.padStart(format.length, '0') : text;
}
