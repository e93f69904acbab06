import { cp, mkdir, mkdtemp, readdir, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';

export const folder = await mkdtemp(join(tmpdir(), 'raft-lab-'));

export const kit = join(folder, 'kit');

export const cache = join(kit, 'node_modules/.cache');

const FILES = ['package.json', 'package-lock.json', 'tsconfig.json'];

export async function raftLab(...args: readonly string[]): Promise<string> {
  const start = ['grader/cli/raft-lab.mjs', ...args];
  return (await execa(process.execPath, start, { cwd: kit })).stdout;
}

export async function builds(): Promise<readonly string[]> {
  const names = await readdir(join(cache, 'raft-lab-kit'));
  return names.filter((name) => name !== 'stamp.json');
}

export function removeAtEnd(): void {
  afterAll(() => rm(folder, { recursive: true }));
}

export function copyKit(): void {
  /** A copy of the kit, so that a source can be changed. */
  beforeAll(async () => {
    await mkdir(join(kit, 'node_modules'), { recursive: true });
    for (const name of ['grader', 'labs', 'reference', 'skeleton', 'spec', ...FILES]) {
      await cp(name, join(kit, name), { recursive: true });
    }
    for (const name of await readdir('node_modules')) {
      if (name === '.cache') continue;
      await symlink(resolve('node_modules', name), join(kit, 'node_modules', name));
    }
  });
}
