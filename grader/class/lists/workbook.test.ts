import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { classListOf } from './class-list.ts';
import { describeList } from './description.ts';
import { asCsv } from './list-file.ts';
import { readClassList } from './read-list.ts';
import { readTable } from './table.ts';
import { readTimeList } from './time-list.ts';
import { readWorksheet } from './worksheet.ts';

const SHEET = 'xl/worksheet.xml';

/** Writes a workbook. Style 0 has the format, which is a code or the id of a built-in format. */
function workbook(
  rows: readonly string[],
  { format = '0', settings = '', merged = '', sheets = '<sheet name="A" r:id="worksheet"/>' } = {},
): Buffer {
  const links = (folder: string, ...types: string[]): string =>
    `<Relationships>${types.map((type) => `<Relationship Id="${type}" Type="x/${type}" Target="${folder}${type}.xml"/>`).join('')}</Relationships>`;
  const lines = rows.map((row) => (row.startsWith('<row') ? row : `<row>${row}</row>`));
  const merges = merged.replace(/\S+/g, '<mergeCell ref="$&"/>');
  const id = /^\d\d?$/.test(format) ? format : 164;
  const parts = Object.entries({
    '_rels/.rels': links('/xl/', 'officeDocument'),
    'xl/_rels/officeDocument.xml.rels': links('', 'worksheet', 'styles', 'sharedStrings'),
    'xl/officeDocument.xml': `<workbook>${settings}<sheets>${sheets}</sheets></workbook>`,
    'xl/SharedStrings.xml': '<sst><si><t>Ada </t><r><t>King</t></r></si></sst>',
    'xl/styles.xml': `<styleSheet><numFmts><numFmt numFmtId="164" formatCode='${format}'/></numFmts><cellXfs><xf numFmtId="${id}"/></cellXfs></styleSheet>`,
    [SHEET]: `<worksheet><sheetData>${lines.join('')}</sheetData><mergeCells>${merges}</mergeCells></worksheet>`,
  });
  return Buffer.from(zipSync(Object.fromEntries(parts.map(([path, xml]) => [path, strToU8(xml)]))));
}

function texts(...cells: readonly string[]): string {
  return cells.map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join('');
}

async function rowsOf(bytes: Buffer) {
  const { rows } = readTable(await asCsv(bytes, 'list'), 'list');
  return rows.map(({ line, cells }) => [line, ...cells]);
}

it.each([
  ['<c t="s"><v>0</v></c>', 'Ada King'],
  ['<c t="s"><v/></c>', ''],
  ['<c t="inlineStr"><is><t>山</t><r><t>田</t></r><rPh><t>ヤマダ</t></rPh></is></c>', '山田'],
  [texts('Wu, "Bo"_x000A_&amp; _x005F_x0041_'), 'Wu, "Bo" & _x0041_'],
  ['<c t="str"><f>A9</f><v/></c>', ''],
  ['<x:c><x:f>1-1</x:f><x:v>0</x:v></x:c>', '0'],
  ['<c><f>80</f><v>80</v></c>', '=80'],
  ['<c t="e"><f>A9</f><v>#REF!</v></c>', '#REF!'],
  ['<c t="b"><v>1</v></c>', 'TRUE'],
  ['<c t="d"><v>2026-11-30T22:15:00Z</v></c>', '2026-11-30 22:15:00'],
])('reads %s as %j', async (cell, text) => {
  expect(await rowsOf(workbook(['', cell + texts('x')]))).toEqual([[2, text, 'x']]);
});

it.each([
  [0.1 + 0.2, 'General', '0.3'],
  [650_000_000_001, 'General', '650000000001'],
  [7, '0000', '0007'],
  [4101, '"S"000\\.000', 'S004.101'],
  [1000, '#,##0', '1000'],
  [12.5, '1', '12.5'],
  [0.855, '9', '85.5%'],
  [46357, 'dd.mm.yyyy', '2026-12-01'],
  [46357, '31', '2026-12-01'],
  [46356.999999999, '22', '2026-12-01 00:00:00'],
  [46356.75, '14', '2026-11-30 18:00:00'],
  [0.75, 'h:mm AM/PM', '18:00:00'],
  [1.5, '46', '36:00:00'],
  [1.5, '79', '36:00:00'],
])('reads %d in the format %s as %s', async (value, format, text) => {
  expect(await rowsOf(workbook([`<c><v>${value}</v></c>`], { format }))).toEqual([[1, text]]);
});

it('reads the built-in dates and times of all languages', async () => {
  const shown = async (value: number, format: number) =>
    (await rowsOf(workbook([`<c><v>${value}</v></c>`], { format: `${format}` })))[0]?.[1];
  const asian = [27, 28, 29, 30, 31, 34, 35, 36, 50, 51, 52, 53, 54, 55, 56, 57, 58];
  for (const id of [14, 15, 16, 17, 22, ...asian, 71, 72, 73, 74, 77, 81]) {
    expect(await shown(46356.75, id), `${id}`).toBe('2026-11-30 18:00:00');
  }
  for (const id of [18, 19, 20, 21, 32, 33, 34, 35, 45, 47, 52, 53, 55, 56, 75, 76, 78, 80]) {
    expect(await shown(0.75, id), `${id}`).toBe('18:00:00');
  }
});

const FORMULA = '<c><f>A1</f><v/></c>';

it('accepts a formula without a result in a column that nothing reads', async () => {
  const rows = [
    texts('Username', 'Submitted', 'Days late'),
    texts('ada', '2026-11-30 22:15') + FORMULA,
  ];
  const csv = await asCsv(workbook(rows), 'list');
  expect(readTimeList(csv, 'list').rows).toMatchObject([{ person: { login: 'ada' } }]);
  // An import copies the other columns.
  const table = readTable(csv, 'list');
  expect(() => describeList(classListOf(table), true)).toThrow('never calculated');
  expect(() => readWorksheet(table)).toThrow('never calculated');
});

it.each<readonly [string, readonly string[]]>([
  ...['Submitted', 'Heure', 'Group', 'Role', 'Email', 'ID'].map(
    (heading) => [heading, [texts('Username', heading), texts('ada') + FORMULA]] as const,
  ),
  ['a stored 0', [texts('Username', 'Group'), `${texts('ada')}<c><f>B1</f><v>0</v></c>`]],
  ['a heading', ['', texts('Username') + FORMULA, texts('ada', 'Red')]],
  ['no headings', [texts('ada'), texts('bob') + FORMULA]],
])('refuses a formula without a result that may be read: %s', async (_, rows) => {
  const csv = await asCsv(workbook(rows, { settings: '<calcPr fullCalcOnLoad="1"/>' }), 'list');
  expect(() => readClassList(csv, 'list')).toThrow(
    'list, line 2, column 2 has a formula that was never calculated',
  );
});

it.each([
  ['14', '1904-01-03'],
  ['46', '48:00:00'],
])('counts dates from 1904, but not durations: format %s', async (format, text) => {
  const settings = '<workbookPr date1904="true"/>';
  expect(await rowsOf(workbook(['<c><v>2</v></c>'], { format, settings }))).toEqual([[1, text]]);
});

it('gives a merged cell to each student beside it, but repeats no heading', async () => {
  const rows = [
    texts('Group', '', 'Login', 'Labs'),
    texts('', '', '', '2A'),
    texts('Team 1', '', 'ada'),
    texts('covered', '', 'dee'),
    texts('', '', 'bob'),
  ];
  const csv = await asCsv(workbook(rows, { merged: 'A1:B2 C1:C2 A3:B4' }), 'list');
  expect(readClassList(csv, 'list').map(({ person }) => person)).toEqual([
    { login: 'ada', group: 'Team 1' },
    { login: 'dee', group: 'Team 1' },
    { login: 'bob' },
  ]);
});

it('reads the first visible sheet, and names the other sheets and the hidden rows', async () => {
  const sheets =
    '<sheet name="Old" state="hidden"/><sheet name="A" r:id="worksheet"/><sheet name="B"/>';
  const bytes = workbook([`<row hidden="1">${texts('ada')}</row>`], { sheets });
  const lines: string[] = [];
  expect(`${await asCsv(bytes, 'list', { print: (line) => lines.push(line) })}`).toBe('"ada"');
  expect(lines).toEqual([
    'Read only the sheet "A" of list. Ignored sheets: "B"',
    'Also read the hidden rows of list: 1',
  ]);
});

/** Changes the size that the directory of a zip file states for the sheet. */
function withStatedSize(zip: Buffer, size: number): Buffer {
  zip.writeUInt32LE(size, zip.lastIndexOf(SHEET) - 22);
  return zip;
}

it.each([
  ['a text that is missing, in cell B1', workbook(['<c/><c t="s"><v>9</v></c>'])],
  ['larger than 20 MB when it is unpacked', withStatedSize(workbook([]), 1e9)],
  ['too many bytes', withStatedSize(workbook([' '.repeat(100_000)]), 100)],
  ['more than 2,000,000 cells', workbook(['<c r="XFD1000"><v>1</v></c>'])],
  ['cannot be read as a workbook', workbook([]).subarray(0, 500)],
  ['Missing end tag', workbook(['<c>'])],
  ['in another format than .xlsx', Buffer.from(zipSync({ 'content.xml': strToU8('<a/>') }))],
])('refuses a workbook with "%s"', async (says, bytes) => {
  await expect(rowsOf(bytes)).rejects.toThrow(says);
});
