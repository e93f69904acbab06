import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { projectAround, usualRaft } from './places.ts';

it("the project is the students' folder around the current folder, or else the current folder", () => {
  expect(projectAround(resolve('skeleton/contract'))).toBe(resolve('.'));
  expect(projectAround(join(tmpdir(), 'elsewhere'))).toBe(join(tmpdir(), 'elsewhere'));
});

it("a clone's command takes the Raft of the students' folder in which it runs", () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-labs-'));
  for (const name of ['skeleton', 'grader/engine'])
    mkdirSync(join(folder, name), { recursive: true });
  writeFileSync(join(folder, 'skeleton/raft.ts'), '');
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  onTestFinished(() => cwd.mockRestore());
  expect(usualRaft()).toBe('skeleton');
});
