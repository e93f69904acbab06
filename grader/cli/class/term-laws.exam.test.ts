/** The laws of a gradebook on many terms. */
import { describe, it } from 'vitest';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import {
  adviceSettles,
  ordinaryTermHasNoDoubt,
  writtenCellsAreRight,
} from './doubt-laws.test-helper.ts';
import { LAWS } from './term-laws.test-helper.ts';
import { MISHAPS } from './term-mishaps.test-helper.ts';

const ALL: typeof LAWS = [
  ...LAWS,
  ['a term with only ordinary events has no doubt', ordinaryTermHasNoDoubt],
  ...Object.keys(MISHAPS).flatMap((mishap): typeof LAWS => [
    [
      `if ${mishap}, each written cell is right`,
      (terms) => writtenCellsAreRight(mishap, terms / 5),
    ],
    [`if ${mishap}, the advice settles it`, (terms) => adviceSettles(mishap, terms / 5)],
  ]),
];

describe.each(shard(ALL, []))('%s', (_, check) => {
  it('holds for many terms', () => check(200), LONG_MS);
});
