import { expect, it } from 'vitest';
import { isExtended } from './administrator.ts';

it('a member that is called admin is no administrator', () => {
  expect(isExtended({ puppets: ['admin'], initial: ['s1'] })).toBe(true);
  expect(isExtended({ puppets: ['admin'], initial: ['s1', 'admin'] })).toBe(false);
  expect(isExtended({ puppets: [], initial: ['s1'] })).toBe(false);
});
