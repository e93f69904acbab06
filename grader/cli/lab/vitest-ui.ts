/** Starts vitest, which is optional in the students' folder. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { InstallationError } from '../../run/installation-error.ts';
import type { Lab } from '../../run/lab.ts';
import { SYSTEM_FILES_GLOB } from '../../sandbox/files/system-files.ts';
import { ROOT } from '../../sandbox/root.ts';

/** Plays the labs in a browser until the user stops it. Returns whether all scenarios passed. */
export async function openLabs(labs: readonly Lab[], folder: string): Promise<boolean> {
  const files = labs.map(({ id }) => `labs/${id}/lab.test.ts`);
  // The name of a test starts with the id of its scenario and a space.
  const ids = labs.flatMap(({ scenarios }) => scenarios.map(({ id }) => id.replace('.', '\\.')));
  const names = ['--testNamePattern', ids.map((id) => `${id} `).join('|')];
  const env = { RAFT_LAB_SUBMISSION: relative(ROOT, resolve(folder)) || '.' };
  return runVitest(['--ui', ...files, ...names], env) === 0;
}

/**
 * Runs vitest in the kit's root, and returns its exit code.
 *
 * @throws InstallationError if a package is missing.
 */
export function runVitest(args: readonly string[], env: NodeJS.ProcessEnv = {}): number {
  const program = join(folderOf('vitest'), 'vitest.mjs');
  if (args.includes('--ui')) folderOf('@vitest/ui'); // Throws if the package is missing.
  const options = { cwd: ROOT, stdio: 'inherit', env: { ...process.env, ...env } } as const;
  // An update keeps the students' vitest.config.ts, which may be older than this list.
  const exclude = `--exclude=${SYSTEM_FILES_GLOB}`;
  return spawnSync(process.execPath, [program, ...args, exclude], options).status ?? 1;
}

function folderOf(name: string): string {
  try {
    return dirname(createRequire(join(ROOT, 'package.json')).resolve(`${name}/package.json`));
  } catch (cause) {
    throw new InstallationError(
      `${name} is not installed. To install it: npm ci --include=dev\nThe labs also run without it: npx raft-lab lab`,
      { cause },
    );
  }
}
