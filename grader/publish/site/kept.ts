/** Caches expensive results until the files that they depend on change. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '../../base/whole-file.ts';
import { ROOT } from '../../sandbox/root.ts';

const FOLDER = join(ROOT, 'node_modules/.cache/raft-lab-site');

interface Kept<Result> {
  readonly hash: string;
  readonly result: Result;
}

/** Returns the cached result if its hash matches. Otherwise calls `make` and caches the result as JSON. */
export async function kept<Result>(
  name: string,
  hash: string,
  make: () => Promise<Result>,
): Promise<Result> {
  const file = join(FOLDER, `${name}.json`);
  const before: Kept<Result> | null = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => null);
  if (before?.hash === hash) return before.result;
  const after: Kept<Result> = { hash, result: await make() };
  writeWhole(file, JSON.stringify(after));
  return after.result;
}
