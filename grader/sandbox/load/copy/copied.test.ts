import { expect, test } from 'vitest';
import { Copied } from './copied.ts';

test('a mark cannot be seen, and is neither copied nor inherited', () => {
  const [entry, log] = [{ term: 1 }, [1, 2]];
  for (const copy of [entry, log]) {
    const before = Object.getOwnPropertyDescriptors(copy);
    const prototype: unknown = Object.getPrototypeOf(copy);
    Copied.mark(copy);
    expect(Object.getOwnPropertyDescriptors(copy)).toEqual(before);
    expect(Object.getPrototypeOf(copy)).toBe(prototype);
    expect(Copied.has(Object.freeze(copy))).toBe(true);
  }
  const others = [{ ...entry }, [...log], log.slice(), Object.create(entry), new Proxy(entry, {})];
  expect(others.map(Copied.has)).toEqual([false, false, false, false, false]);
});
