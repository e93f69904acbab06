import { expect, it } from 'vitest';
import { readTable } from './table.ts';

const cellsOf = (content: string | Buffer) =>
  readTable(Buffer.from(content), 'list.csv').rows.map(({ cells }) => cells);

const TEXT = 'Name,Login\n"Müller, Jürgen",jm\n';

it.each<readonly [string, string | Buffer]>([
  ['UTF-8 with a byte order mark', `\uFEFF${TEXT}`],
  ['UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['decomposed accents', TEXT.normalize('NFD')],
  ['semicolons', 'Name;Login\rMüller, Jürgen;jm'],
  ['tabs', 'Name\tLogin\r\nMüller, Jürgen\tjm'],
  ['a line that names the separator', 'sep=:\nName:Login\nMüller, Jürgen:jm'],
  ['empty rows and spaces', '\n,\nName , Login\n\n"Müller, Jürgen", "jm"\n,\n'],
])('reads a table with %s', (_, content) => {
  expect(cellsOf(content)).toEqual([
    ['Name', 'Login'],
    ['Müller, Jürgen', 'jm'],
  ]);
});

it('counts the lines of the file', () => {
  const { rows } = readTable(Buffer.from('sep=,\na,"b\nc"\n\nd,e'), '');
  expect(rows.map(({ line }) => line)).toEqual([2, 5]);
});

it.each<readonly [string | Buffer, string]>([
  ['PK\x03\x04', 'list.csv is a workbook or a zip file'],
  [Buffer.from('d0cf11e0a1b1', 'hex'), 'is an Excel workbook (.xls)'],
  ['<html><table>', 'is HTML or XML'],
  ['name\0\0', 'is not a text file'],
  [
    Buffer.from('name\r\nDvo\xF8\xE1k', 'latin1'),
    'list.csv, line 2: the file is not text in UTF-8',
  ],
  [Buffer.from('name', 'utf16le'), 'is UTF-16 without a byte order mark'],
  ['name,login\nAda,al\n"Bo,bl\nCy,cy', 'line 3: a quotation mark is not closed'],
  [Buffer.alloc(20_000_001), 'is larger than 20 MB'],
])('names the cause if a file is no table: %#', (content, says) => {
  expect(() => cellsOf(content)).toThrow(says);
});
