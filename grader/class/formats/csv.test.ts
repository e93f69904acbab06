import { describe, expect, it } from 'vitest';
import { NASTY } from '../../grade/formats/samples.test-helper.ts';
import { csv } from './csv.ts';

/** Parses CSV by RFC 4180. */
function readCsv(text: string): string[][] {
  const rows: string[][] = [];
  let row: string[] = [];
  const cell = /(?:"((?:[^"]|"")*)"|([^",\r\n]*))(,|\r\n)/y;
  while (cell.lastIndex < text.length) {
    const found = cell.exec(text);
    if (found === null) throw new Error('not CSV');
    const [, quoted, plain = '', end] = found;
    row.push(quoted === undefined ? plain : quoted.replaceAll('""', '"'));
    if (end === ',') continue;
    rows.push(row);
    row = [];
  }
  return rows;
}

describe('csv', () => {
  it('keeps every text that is not a formula', () => {
    const first = ['a,b', 'a "quoted" word', 'two\r\nlines', '', 'é 🙂'];
    const text = csv([first, [NASTY, 2]]);
    expect(readCsv(text)).toEqual([
      first,
      [`'${NASTY.replace('\0\x1b\ud800', '\uFFFD'.repeat(3))}`, '2'],
    ]);
    expect(text.startsWith('"a,b","a ""quoted"" word","two\r\nlines",,é 🙂\r\n')).toBe(true);
  });

  it('has no terminal escapes, also before a formula', () => {
    expect(csv([['\x1b[31mred\x1b[0m', '\x1b[0m=1']])).toBe("red,'=1\r\n");
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '\r=1', ' =1', '|calc', '%0A=1', '＝1'])(
    'makes no formula of %j',
    (text) => {
      expect(readCsv(csv([[text]]))).toEqual([[`'${text}`]]);
    },
  );

  it.each(['2A.1', 'ada', "o'neil", 'a=b', '§5.2', '-'])('keeps %j', (text) => {
    expect(csv([[text]])).toBe(`${text}\r\n`);
  });
});
