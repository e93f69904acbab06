/**
 * Creates one temporary folder for all tests, and removes it after the last test. The folder also holds the prebuilt
 * programs that run submissions.
 */
import { mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { buildProgram, builtName } from '../grade/build.ts';

const SOURCE_MAP = /^\/\/# sourceMappingURL=/m;

/** Vitest calls this before the first test, and the returned function after the last one. */
export default async function setup({ vitest }: TestProject): Promise<() => Promise<void>> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'raft-tests-')));
  // `tmpdir` reads these variables, in this process and in its child processes.
  for (const name of ['TMPDIR', 'TEMP', 'TMP']) process.env[name] = folder;
  // In watch mode the sources can change, so each test file builds the programs itself.
  if (!vitest.config.watch) {
    const build = async (entry: string): Promise<void> => {
      // Users' programs have no source map, and it would slow the start of each process.
      const [code = ''] = (await readFile(await buildProgram(entry), 'utf8')).split(SOURCE_MAP);
      await writeFile(join(folder, builtName(entry)), code);
    };
    await Promise.all(['grader/cli/entries/worker.ts', 'grader/cli/entries/reader.ts'].map(build));
    process.env['RAFT_LAB_BUILT'] = folder;
  }
  return () => rm(folder, { recursive: true, force: true });
}
