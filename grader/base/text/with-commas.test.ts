import { expect, it } from 'vitest';
import { withCommas } from './with-commas.ts';

it.each([0, 999, 1000, 12_345, 100_000, 1_234_567, 1234.5678, 0.1 + 0.2])(
  'writes %d in English',
  (count) => {
    expect(withCommas(count)).toBe(count.toLocaleString('en-US'));
  },
);
