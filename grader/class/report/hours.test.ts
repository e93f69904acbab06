import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { type Hours, hoursIn } from './hours.ts';
import { HoursTable } from './tables.tsx';

it('reads the hours in the ways in which students write them', () => {
  const read = (text: string): unknown => [...hoursIn(`import 'x';\n${text}\nexport {};`, ['2A'])];
  expect(read('// Hours: 2A 6, 2B 9.5')).toEqual([
    ['2A', 6],
    ['2B', 9.5],
  ]);
  expect(read(' * Hours: 2A: 7,5h 2C=12\r')).toEqual([
    ['2A', 7.5],
    ['2C', 12],
  ]);
  expect(read('// Hours:')).toEqual([]);
  expect(read('const x = 1; // 2A 6')).toEqual([]);
});

it('reads the hours of any graded lab, and takes no other word for a lab', () => {
  const text = '// Hours: lab 2A 6, 9Z 4, 10B: 2, kv 3, week 5, about 7H 9Y 1';
  expect(Object.fromEntries(hoursIn(text, ['9Z', '10B', 'kv']))).toEqual({
    '9Z': 4,
    '10B': 2,
    kv: 3,
    '9Y': 1,
  });
  expect(Object.fromEntries(hoursIn(text, ['2B']))).toEqual({ '2A': 6 });
});

it('finds the hours after millions of empty lines', () => {
  // A search that starts again at each line would take hours.
  expect([...hoursIn(`${'\n'.repeat(3_900_000)};\n// Hours: 2A 6`, ['2A'])]).toEqual([['2A', 6]]);
});

it('shows the median and the middle half of the answers', () => {
  const hoursTable = (hours: Hours[]): string => renderToString(h(HoursTable, { hours }));
  const class2A = [3, 20, 5, 6, 8].map((hours) => new Map([['2A', hours]]));
  const text = hoursTable([...class2A, new Map()])
    .replace(/<[^>]*>/g, ' ')
    .replace(/ +/g, ' ');
  expect(text).toContain('2A 5 6 5 to 8');
  expect(hoursTable(class2A.slice(0, 4))).toContain('>5 to 6<');
  expect(hoursTable([new Map()])).toBe('');
});
