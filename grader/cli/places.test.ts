import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { projectAround } from './places.ts';

it("the project is the students' folder around the current folder, or else the current folder", () => {
  expect(projectAround(resolve('skeleton/contract'))).toBe(resolve('.'));
  expect(projectAround(join(tmpdir(), 'elsewhere'))).toBe(join(tmpdir(), 'elsewhere'));
});
