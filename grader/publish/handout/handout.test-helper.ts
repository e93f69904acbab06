import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { copyStudentsFolder } from '../../testing/fixtures.test-helper.ts';

export const out = join(mkdtempSync(join(tmpdir(), 'raft-handout-')), 'handout');

export let printed = '';

export let files: readonly string[] = [];

export function text(path: string): string {
  return readFileSync(join(out, path), 'utf8');
}

export interface JsonFile {
  readonly packages: Readonly<
    Record<string, { readonly version?: string; readonly dev?: boolean }>
  >;
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies: Readonly<Record<string, string>>;
}

export function json(path: string): JsonFile {
  return JSON.parse(text(path));
}

export function filesOf(folder: string): string[] {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const found = entries.filter((entry) => entry.isFile());
  return found.map(({ parentPath, name }) => relative(folder, join(parentPath, name))).sort();
}

/** Runs `raft-lab` in the folder. */
export async function run(...args: readonly string[]): Promise<{ code: number; lines: string }> {
  return await execute('node_modules/.bin/raft-lab', args);
}

export async function execute(
  program: string,
  args: readonly string[],
): Promise<{ code: number; lines: string }> {
  const { exitCode = -1, all } = await execa(program, args, {
    cwd: out,
    reject: false,
    all: true,
    env: { NO_COLOR: '1', npm_config_offline: 'true', npm_config_cache: join(out, 'no-cache') },
  });
  return { code: exitCode, lines: all };
}

export function writeStudentsFolder(): void {
  afterAll(() => rmSync(dirname(out), { recursive: true }));
  beforeAll(async () => {
    printed = await copyStudentsFolder(out);
    files = filesOf(out);
    // As npm ci would leave it.
    for (const [place, { dev }] of Object.entries(json('package-lock.json').packages)) {
      if (!dev && /^node_modules\/(?!raft-lab$)/.test(place) && existsSync(join(ROOT, place))) {
        cpSync(join(ROOT, place), join(out, place), { recursive: true });
      }
    }
    symlinkSync(join(ROOT, 'node_modules/vitest'), join(out, 'node_modules/vitest'));
    mkdirSync(join(out, 'node_modules/.bin'));
    await execa({ cwd: out })`tar -xzf grader/engine/raft-lab.tgz -C node_modules`;
    renameSync(join(out, 'node_modules/package'), join(out, 'node_modules/raft-lab'));
    symlinkSync('../raft-lab/raft-lab.mjs', join(out, 'node_modules/.bin/raft-lab'));
    cpSync(join(ROOT, 'reference'), join(out, 'solution'), { recursive: true });
  });
}
