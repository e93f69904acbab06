import { expect, it } from 'vitest';
import { JsonError, readJson } from './saved-json.ts';

const TEXT = '{\n  "name": "Zoë // 1",\n  "days": [1, 2]\n}\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['a byte order mark in a text', `\uFEFF${TEXT}`],
  ['CRLF', TEXT.replaceAll('\n', '\r\n')],
  ['UTF-16', utf16(`\uFEFF${TEXT}`)],
  ['big-endian UTF-16', utf16(`\uFEFF${TEXT}`).swap16()],
  ['trailing commas', TEXT.replace('2]', '2,],')],
  ['comments', `// first\r\n${TEXT.replace('[', '/* days */ [')}// last`],
])('a file with %s has the same value', (_, content) => {
  expect(readJson(content)).toEqual({ name: 'Zoë // 1', days: [1, 2] });
});

it.each([
  ['{\r\n  "a": 1\r\n  "b": 2\r\n}', 'line 3, column 3: Unexpected token String'],
  ['{\n  “a”: 1}', "line 2, column 3: Unexpected character '“'"],
  ['{"a":\u00a01}', "line 1, column 6: Unexpected character 'U+00A0'"],
  [' \n', 'the file is empty'],
  ['['.repeat(100_000), 'the brackets are nested too deeply'],
])('an error names its place (%#)', (text, message) => {
  expect(() => readJson(text)).toThrow(new JsonError(message));
});

it('every file that is cut off has an error with a place', () => {
  for (let end = 1; end < TEXT.length - 1; end += 1) {
    expect(() => readJson(TEXT.slice(0, end))).toThrow(/^line \d, column \d+: /);
  }
});

it('refuses another encoding, and does not guess it', () => {
  expect(() => readJson(Buffer.from(TEXT, 'latin1'))).toThrow('not text in UTF-8');
});
