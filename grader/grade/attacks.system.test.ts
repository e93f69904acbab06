import { describe, expect, it } from 'vitest';
import { attackAt, levels, tryOut } from './attack-room.test-helper.ts';
import { refused } from './attacks-refused.test-helper.ts';
import { hostile } from './attacks-run.test-helper.ts';
import { harmless } from './harmless.test-helper.ts';

describe('refused before the code runs', () => {
  it.each(refused)('$id: $story', (attack) => tryOut(attack, 'none'));
});

// The higher levels include this one. The exam repeats the attacks there.
describe('at level ses', () => attackAt('ses', [...hostile, ...harmless]));

it('all levels that every machine has are tested', () => {
  expect(levels).toEqual(expect.arrayContaining(['ses', 'process']));
});

it('there are more than thirty attacks with different names', () => {
  const ids = [...refused, ...hostile].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids.length).toBeGreaterThan(30);
});
