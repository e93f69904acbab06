import { expect, it } from 'vitest';
import { readTable } from './table.ts';

const cellsOf = (content: string | Buffer) =>
  readTable(Buffer.from(content), 'list.csv').rows.map(({ cells }) => cells);

const TEXT = 'Name,Login\n"Müller, Jürgen",jm\n';

it.each<readonly [string, string | Buffer]>([
  ['UTF-8 with a byte order mark', `\uFEFF${TEXT}`],
  ['UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['Windows-1252', Buffer.from(TEXT, 'latin1')],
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

it('reads the characters that Windows-1252 has beyond Latin-1', () => {
  expect(cellsOf(Buffer.from('\x8Aimon O\x92Neill', 'latin1'))).toEqual([['Šimon O’Neill']]);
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
  [Buffer.from('M\x9Fller', 'latin1'), 'is not text in UTF-8, UTF-16 or Windows-1252'],
  ['name,login\nAda,al\n"Bo,bl\nCy,cy', 'line 3: a quotation mark is not closed'],
  [Buffer.alloc(20_000_001), 'is larger than 20 MB'],
])('names the cause if a file is no table: %#', (content, says) => {
  expect(() => cellsOf(content)).toThrow(says);
});
