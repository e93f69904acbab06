import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { GO_SOLUTION } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

export const top = mkdtempSync(join(tmpdir(), 'go labs '));

export let out = '';

export const text = (path: string): string => readFileSync(join(out, path), 'utf8');

export const run = (program: string, ...args: readonly string[]) =>
  execa(program, args, { cwd: out, reject: false, all: true, env: { NO_COLOR: '1' } });

export function courseWith(language: string): string {
  const file = join(mkdtempSync(join(top, 'course-')), 'course.yaml');
  writeFileSync(file, `version: 1\nlanguage: ${language}\n`);
  return file;
}

export function writeGoFolder(): void {
  beforeAll(async () => {
    out = join(mkdtempSync(join(top, 'student-')), 'labs');
    const printed = await raftLab('init', out, '--course', courseWith('go'));
    expect(printed).toMatchObject({ code: 0 });
  });
}

/** Puts the solution into the folder, and the packages that grade it. */
export function installSolution(): void {
  const filter = (path: string): boolean => !path.endsWith('go.mod');
  cpSync(GO_SOLUTION, join(out, 'skeleton'), { recursive: true, filter });
  installPackages();
}

export function installPackages(): void {
  for (const name of ['esbuild', '@esbuild']) {
    cpSync(join(ROOT, 'node_modules', name), join(out, 'node_modules', name), {
      recursive: true,
    });
  }
}
