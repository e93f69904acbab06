/** Caches expensive results until the files that they depend on change. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { KIT } from '../handout/kit-files.ts';

const FOLDER = join(KIT, 'node_modules/.cache/raft-lab-site');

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
  const file = join(FOLDER, `${name}.json.gz`);
  const packed = await readFile(file).catch(() => null);
  const before: Kept<Result> | null = packed && JSON.parse(`${gunzipSync(packed)}`);
  if (before?.hash === hash) return before.result;
  const after: Kept<Result> = { hash, result: await make() };
  await mkdir(FOLDER, { recursive: true });
  await writeFile(file, gzipSync(JSON.stringify(after)));
  return after.result;
}
