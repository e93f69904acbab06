import { posix, win32 } from 'node:path';
import { expect, it } from 'vitest';
import { isInside } from './paths.ts';

it.each([
  ['C:\\class', true],
  ['c:\\CLASS\\results', true],
  ['C:\\class\\..results', true],
  ['C:\\class-results', false],
  ['D:\\class\\results', false],
  ['\\\\server\\share\\class', false],
])('on Windows, %s is inside C:\\class: %s', (path, expected) => {
  expect(isInside('C:\\class', path, win32)).toBe(expected);
});

it.each([
  ['/class/..results', true],
  ['/class-results', false],
  ['/', false],
])('elsewhere, %s is inside /class: %s', (path, expected) => {
  expect(isInside('/class', path, posix)).toBe(expected);
});
