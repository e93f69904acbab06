import { expect, it } from 'vitest';
import { overlaps } from './overlaps.ts';
import { percentShared } from './similar.ts';

it('the index finds the same pairs as a comparison of all pairs', () => {
  // Multiples of small numbers in shifted ranges overlap to every degree.
  const sets = Array.from({ length: 80 }, (_, at) =>
    Uint32Array.from(
      { length: 40 + ((at * 7) % 50) },
      (_one, place) => (1 + (at % 4)) * (place + (at % 23)),
    ),
  );
  const plain = sets.map((set) => new Set(Array.from(set, String)));
  const expected = plain
    .flatMap((one, first) =>
      plain.map((other, second) => ({ first, second, percent: percentShared(one, other) })),
    )
    .filter(({ first, second, percent }) => first < second && percent >= 60);
  const found = [...overlaps(sets, 60)].sort(
    (one, other) => one.first - other.first || one.second - other.second,
  );
  expect(expected.some(({ percent }) => percent === 60)).toBe(true);
  expect(found).toEqual(expected);
});
