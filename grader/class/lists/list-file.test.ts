import { describe, expect, it } from 'vitest';
import { asCsv } from './list-file.ts';
import { readTable } from './table.ts';

async function rowsOf(bytes: Uint8Array, encoding?: string) {
  const { rows } = readTable(await asCsv(Buffer.from(bytes), 'list', { encoding }), 'list');
  return rows.map(({ line, cells }) => [line, ...cells]);
}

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
    ['cp949', Buffer.from('b1e88c63', 'hex'), '김똠'],
    ['windows-1250', Buffer.from('Dvo\xF8\xE1k', 'latin1'), 'Dvořák'],
    ['windows-1252', Buffer.from('\x8Aimon O\x92Neill', 'latin1'), 'Šimon O’Neill'],
    // The option is meant for another list of the same command.
    ['windows-1252', Buffer.from('Müller'), 'Müller'],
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
    expect(lines).toEqual([
      'Read list as gbk, but it is also valid UTF-8. If the names look wrong, save it as "CSV UTF-8".',
    ]);
  });

  it.each([
    [undefined, 'such as --encoding windows-1252'],
    ['klingon', '--encoding "klingon" is unknown'],
    ['utf-8', 'list is not text in utf-8'],
  ])('of %s is refused for a file in GBK', async (encoding, says) => {
    await expect(rowsOf(gbk, encoding)).rejects.toThrow(says);
  });
});
