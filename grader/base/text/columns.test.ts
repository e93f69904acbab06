import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clipped, folded, widthOf } from './columns.ts';

it('wide characters take two columns, and accents none', () => {
  expect(['s1 → s2', '日本語', '🔥', 'e\u0301', '⚠\uFE0F'].map(widthOf)).toEqual([7, 6, 2, 1, 2]);
  expect(clipped('日本語です', 6)).toBe('日本…');
});

it('a line breaks at spaces, and the rest of an indented line is indented further', () => {
  expect(folded('one two three four', 9)).toEqual(['one two', 'three', 'four']);
  expect(folded('  #1: s1 gets a message from s2', 24)).toEqual([
    '  #1: s1 gets a message',
    '      from s2',
  ]);
});

it('no row is too wide, and no character is lost', async () => {
  const line = fc.string({ unit: fc.constantFrom(' ', 'a', 'bcdefgh', '語', '🔥'), maxLength: 40 });
  const keeps = fc.property(line, fc.integer({ min: 3, max: 30 }), (text, columns) => {
    const rows = folded(text, columns);
    expect(Math.max(...rows.map(widthOf))).toBeLessThanOrEqual(columns);
    expect(rows.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
  });
  await fc.assert(keeps);
});
