import { expect, it } from 'vitest';
import { hoursIn, hoursTable } from './hours.ts';

it('reads the hours in the ways in which students write them', () => {
  const read = (text: string): unknown => [...hoursIn(`import 'x';\n${text}\nexport {};`)];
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

it('finds the hours after millions of empty lines', () => {
  // A search that starts again at each line would take hours.
  expect([...hoursIn(`${'\n'.repeat(3_900_000)};\n// Hours: 2A 6`)]).toEqual([['2A', 6]]);
});

it('shows the median and the middle half of the answers', () => {
  const class2A = [3, 20, 5, 6, 8].map((hours) => new Map([['2A', hours]]));
  const text = hoursTable([...class2A, new Map()])
    .join('\n')
    .replace(/<[^>]*>/g, ' ')
    .replace(/ +/g, ' ');
  expect(text).toContain('2A 5 6 5 to 8');
  expect(hoursTable([new Map()])).toEqual([]);
});
