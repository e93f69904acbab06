/** Reads the cells of an Excel workbook (.xlsx). */
import { ClassError } from '../class-error.ts';
import { allFilesIn } from '../intake/archives.ts';
import type { HandedInFile } from '../intake/handed-in.ts';
import { shownName } from '../intake/unreadable.ts';
import { TABLE_BYTES_MAX } from './table.ts';
import { type CellContext, formatsOf, stringOf } from './xlsx/cell-text.ts';
import { gridOf, type SheetGrid } from './xlsx/grid.ts';
import { below, isSet, linksOf, partAt } from './xlsx/parts.ts';

export interface WorkbookSheet extends SheetGrid {
  /** The names of the visible sheets. The rows are from the first. */
  readonly names: readonly string[];
}

/**
 * Reads the first visible sheet.
 *
 * @throws ClassError if the zip file is no workbook, is broken or too large, or lacks the text of a cell.
 */
export async function readWorkbook(bytes: Buffer, file: string): Promise<WorkbookSheet> {
  const refuse = (problem: string): never => {
    throw new ClassError(`${file} ${problem}; open it in a spreadsheet and save it as "CSV UTF-8"`);
  };
  try {
    const all = await allFilesIn({ path: file, size: bytes.length, read: async () => bytes });
    const files = all.filter(({ path }) => /\.(xml|rels)$/i.test(path));
    if (files.reduce((sum, { size }) => sum + size, 0) > TABLE_BYTES_MAX) {
      refuse(`is larger than ${TABLE_BYTES_MAX / 1e6} MB when it is unpacked`);
    }
    return await firstSheetOf(files, refuse);
  } catch (error) {
    if (error instanceof ClassError || !(error instanceof Error)) throw error;
    const firstLine = error.message.replace(/\n.*/s, '');
    return refuse(`cannot be read as a workbook (${shownName(firstLine)})`);
  }
}

async function firstSheetOf(
  files: readonly HandedInFile[],
  refuse: (problem: string) => never,
): Promise<WorkbookSheet> {
  // The links at the root of the zip file lead to the main XML file, and its links lead to all others.
  const root = '';
  const main = (await linksOf(files, root)).find(({ type }) => type === 'officeDocument');
  const book = await partAt(files, main?.path);
  if (main === undefined || !book?.name.endsWith('workbook')) {
    refuse('is a zip file, or a workbook in another format than .xlsx');
  }
  const links = await linksOf(files, main.path);
  const linked = (type: string) => partAt(files, links.find((one) => one.type === type)?.path);
  const sheets = below(book, 'sheets', 'sheet').flatMap(({ attributes }) => {
    const { name = '', state = '' } = attributes;
    // The id of the sheet's link is in an attribute such as `r:id`, whose prefix can vary.
    const [, id] = Object.entries(attributes).find(([key]) => key.endsWith(':id')) ?? [];
    const { type, path } = links.find((one) => one.id === id) ?? {};
    return /hidden/i.test(state) || type === 'chartsheet' ? [] : { name, path };
  });
  const context: CellContext = {
    strings: below(await linked('sharedStrings'), 'si').map(stringOf),
    formats: formatsOf(await linked('styles')),
    is1904: isSet(below(book, 'workbookPr')[0], 'date1904'),
    isUncalculated: isSet(below(book, 'calcPr')[0], 'fullCalcOnLoad'),
  };
  const sheet = (await partAt(files, sheets[0]?.path)) ?? refuse('has no visible sheet');
  return { ...gridOf(sheet, context, refuse), names: sheets.map(({ name }) => name) };
}
