/** A hash of source files of this kit, for cached results that depend on them. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { extname, join, sep } from 'node:path';
import { listFolder } from '../../../sandbox/files/list-folder.ts';
import { ROOT } from '../../../sandbox/root.ts';

const SOURCE = /\.(m?[jt]s|json|tla|cfg)$/;
const TEST = /[.]test[.]ts$|test-helper/;

/**
 * Lists the given files, and the code and data in the given folders. Leaves out tests.
 *
 * @param paths - Relative to the root of the kit, like the result.
 */
async function sourceFiles(paths: readonly string[]): Promise<readonly string[]> {
  const lists = paths.map(async (path) => {
    if (extname(path) !== '') return [path];
    const names = await listFolder(join(ROOT, path), { recursive: true });
    const files = names.map((name) => `${path}/${name.replaceAll(sep, '/')}`);
    return files.filter((file) => SOURCE.test(file) && !TEST.test(file)).sort();
  });
  return (await Promise.all(lists)).flat();
}

/** Returns the SHA-256 of {@link sourceFiles}, in hexadecimal. */
export async function sourceHash(paths: readonly string[]): Promise<string> {
  const hash = createHash('sha256');
  for (const file of await sourceFiles(paths)) {
    const content = await readFile(join(ROOT, file));
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return hash.digest('hex');
}
