/** Caches expensive results until the files that they depend on change. */
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { KIT } from '../handout/packages.ts';

/** Matches source files, excluding tests. */
const SOURCE = /(?<!\.test)\.(cfg|tla|json|ts)$/;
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

/** Returns a short hash of the given files and of the source files in the given folders. */
export async function hashOf(paths: readonly string[]): Promise<string> {
  const known = paths.map((path) => {
    const sources = hashes.get(path) ?? hashOfPath(path);
    hashes.set(path, sources);
    return sources;
  });
  return short(await Promise.all(known));
}

const hashes = new Map<string, Promise<string>>();

async function hashOfPath(path: string): Promise<string> {
  const isFile = extname(path) !== '';
  const names = isFile ? [''] : await readdir(join(KIT, path), { recursive: true });
  const sources = names.filter((name) => isFile || SOURCE.test(name)).sort();
  return short(await Promise.all(sources.map((name) => readFile(join(KIT, path, name), 'utf8'))));
}

function short(texts: readonly string[]): string {
  return createHash('sha256').update(texts.join('\n')).digest('hex').slice(0, 16);
}
