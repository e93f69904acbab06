import { expect, it } from 'vitest';
import { decodeSource } from './saved-files.ts';

it.each([
  ['a byte of another encoding', '// J\xFCrgen\nx', '// J\uFFFDrgen\nx'],
  ['a byte that begins a longer character', "'\xE9'\n", "'\uFFFD'\n"],
  ['a zero', '// one \0 zero', '// one \uFFFD zero'],
  ['only binary data', 'PK\x03\x04\0\0\xFF', null],
  ['UTF-16 without a byte order mark', 'l\0e\0t\0', null],
])('decodes a source file with %s', (_, bytes, text) => {
  expect(decodeSource(Buffer.from(bytes, 'latin1'))).toBe(text);
});
