import { strToU8, unzipSync, zipSync } from 'fflate';
import { writeXlsx } from 'hucre/xlsx';
import { describe, expect, it } from 'vitest';
import { asCsv } from './list-file.ts';
import { readTable } from './table.ts';

async function rowsOf(bytes: Uint8Array, encoding?: string) {
  const { rows } = readTable(await asCsv(Buffer.from(bytes), 'list', { encoding }), 'list');
  return rows.map(({ line, cells }) => [line, ...cells]);
}

const SHEET = 'xl/worksheets/sheet1.xml';

async function withSheet(rows: string): Promise<Uint8Array> {
  const parts = unzipSync(await writeXlsx({ sheets: [{ name: 'S', rows: [] }] }));
  const sheet = strToU8(`<worksheet><sheetData>${rows}</sheetData></worksheet>`);
  return zipSync({ ...parts, [SHEET]: sheet }, { level: 1 });
}

/** Changes the size that the directory of a zip file states for the sheet. */
function withStatedSize(zip: Uint8Array, size: number): Buffer {
  const bytes = Buffer.from(zip);
  bytes.writeUInt32LE(size, bytes.lastIndexOf(SHEET) - 22);
  return bytes;
}

describe('a workbook', () => {
  it('gives the cells as they are shown, in the lines of their rows', async () => {
    const rows = [
      ['Name', 'ID', 'Submitted', 'Grade'],
      [],
      ['Lovelace, "Ada"\nKing', 7, new Date('2026-11-30T22:15:00Z'), 0.1 + 0.2],
      ['Bo', 650_000_000_001, new Date('2026-12-01T00:00:00Z'), null],
    ];
    const cells = new Map([
      ['2,1', { style: { numFmt: '0000' } }],
      ['3,2', { style: { numFmt: 'dd.mm.yyyy' } }],
    ]);
    expect(await rowsOf(await writeXlsx({ sheets: [{ name: 'S', rows, cells }] }))).toEqual([
      [1, 'Name', 'ID', 'Submitted', 'Grade'],
      [3, 'Lovelace, "Ada" King', '0007', '2026-11-30 22:15:00', '0.3'],
      [4, 'Bo', '650000000001', '2026-12-01', ''],
    ]);
  });

  it('needs no addresses in its cells', async () => {
    const bytes = await withSheet('<row><c t="inlineStr"><is><t>Wu, Bo</t></is></c></row>');
    expect(await rowsOf(bytes)).toEqual([[1, 'Wu, Bo']]);
  });

  it('is read from its first visible sheet, and a line names the others', async () => {
    const sheets = ['Old', 'A', 'B'].map((name) => ({
      name,
      rows: [[name]],
      hidden: name === 'Old',
    }));
    const lines: string[] = [];
    const bytes = Buffer.from(await writeXlsx({ sheets }));
    expect(`${await asCsv(bytes, 'list', { print: (line) => lines.push(line) })}`).toBe('"A"');
    expect(lines).toEqual(['Read only the sheet "A" of list. Ignored sheets: "B"']);
  });

  it.each<readonly [string, () => Promise<Uint8Array>]>([
    ['larger than 20 MB when it is unpacked', async () => withStatedSize(await withSheet(''), 1e9)],
    ['too many bytes', async () => withStatedSize(await withSheet(' '.repeat(100_000)), 100)],
    ['more than 2,000,000 cells', () => withSheet('<row><c r="XFD1000"><v>1</v></c></row>')],
    ['cannot be read as a workbook', async () => (await withSheet('')).subarray(0, 500)],
    ['in another format than .xlsx', async () => zipSync({ 'content.xml': strToU8('<a/>') })],
  ])('is refused with "%s"', async (says, make) => {
    await expect(rowsOf(await make())).rejects.toThrow(says);
  });
});

describe('an encoding', () => {
  const gbk = Buffer.from('d5c5ceb0', 'hex');

  it.each([
    ['GBK', gbk, '张伟'],
    ['cp936', gbk, '张伟'],
    ['shift_jis', Buffer.from('8e529363', 'hex'), '山田'],
    ['macintosh', Buffer.from('M\x9Fller', 'latin1'), 'Müller'],
    ['windows-1251', Buffer.from('ffede0', 'hex'), 'яна'],
    ['gbk', Buffer.from('d6a3ceb0', 'hex'), '郑伟'],
    ['gbk', Buffer.from('张'), '张'],
  ])('can be %s', async (encoding, bytes, text) => {
    const head = Buffer.from('Name\n');
    expect((await rowsOf(Buffer.concat([head, bytes]), encoding))[1]).toEqual([2, text]);
  });

  it('yields to a byte order mark, and otherwise warns of valid UTF-8', async () => {
    expect(await rowsOf(Buffer.from('\uFEFFMüller'), 'macintosh')).toEqual([[1, 'Müller']]);
    const lines: string[] = [];
    await asCsv(Buffer.from('Müller'), 'list', {
      encoding: 'gbk',
      print: (line) => lines.push(line),
    });
    expect(lines).toEqual(['Read list as gbk, but it is also valid UTF-8. Check the names.']);
  });

  it.each([
    [undefined, 'such as --encoding gbk'],
    ['klingon', '--encoding "klingon" is unknown'],
    ['utf-8', 'list is not text in utf-8'],
  ])('of %s is refused for a file in GBK', async (encoding, says) => {
    await expect(rowsOf(gbk, encoding)).rejects.toThrow(says);
  });
});
