import { expect, it } from 'vitest';
import { clone } from '../clone.ts';
import { Copier } from './copy-out.ts';
import { hasCopiedMuch } from './deep-copies.ts';

const state = {
  log: Array.from({ length: 1_000 }, () => ({ term: 1, payload: { kind: 'noop' } })),
};

it.each([
  ['a spread', () => ({ log: [...state.log] }), false],
  ['JSON', () => JSON.parse(JSON.stringify(state)), true],
  ['structuredClone, even if the handler drops the copy', () => clone(state) && state, true],
])('knows whether a copy is deep: %s', (_, handler, isDeep) => {
  const copier = new Copier();
  for (let call = 0; call < 30; call++)
    copier.copyOut({ state: handler(), effects: [] }, { before: state, given: state }, () => 0);
  expect(hasCopiedMuch()).toBe(isDeep);
  expect(hasCopiedMuch()).toBe(false);
});
