/**
 * Creates one temporary folder for all tests, and removes it after the last test. The folder also caches the built
 * programs that run submissions.
 */
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

/** Vitest calls this before the first test, and the returned function after the last one. */
export default async function setup({ vitest }: TestProject): Promise<() => Promise<void>> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'raft-tests-')));
  // `tmpdir` reads these variables, in this process and in its child processes.
  for (const name of ['TMPDIR', 'TEMP', 'TMP']) process.env[name] = folder;
  // In watch mode the sources can change, so each test file builds the programs itself.
  if (vitest.config.watch) delete process.env['RAFT_LAB_BUILT'];
  else process.env['RAFT_LAB_BUILT'] = folder;
  return () => rm(folder, { recursive: true, force: true });
}
