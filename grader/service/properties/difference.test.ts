import { expect, it } from 'vitest';
import { emptyMap, type JsonMap, withKey } from '../../../skeleton/service/map.ts';
import { differenceOf } from './difference.ts';

it("names the key in which two of the skeleton's maps differ, at any size", () => {
  let store: JsonMap<number> = emptyMap;
  for (let size = 0; size < 40; size += 1) {
    const more: JsonMap<number> = withKey(store, `key${size}`, size);
    expect(differenceOf({ store }, { store: more })).toEqual({
      path: `.store.key${size}`,
      one: 'missing',
      other: `${size}`,
    });
    store = more;
  }
});

it('finds a difference in the order of pairs', () => {
  const [x, y] = [
    ['x', 1],
    ['y', 1],
  ];
  expect(differenceOf([x, y], [y, x])).toEqual({ path: '[0][0]', one: '"x"', other: '"y"' });
});
