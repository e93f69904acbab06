/** Finds files that a student may have wanted graded, such as `log (1).ts` beside `log.ts`. */
import { posix } from 'node:path';
import { checksumOf } from '../../sandbox/contract.ts';
import { originalName } from '../../sandbox/saved-files.ts';
import { FILE_MAX } from '../../sandbox/source-limits.ts';
import { asUtf8 } from './code-files.ts';
import type { HandedInFile } from './handed-in.ts';

/** The maximum number of files that are compared, and that are returned. */
const MOST = { compared: 200, returned: 5 } as const;

/**
 * Returns the paths of the files that have the name of a graded file, but other content.
 *
 * @param code - The graded files.
 * @param skeleton - The checksums of the skeleton's files, which do not count.
 */
export async function otherVersions(
  code: ReadonlyMap<string, Buffer>,
  files: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
): Promise<readonly string[]> {
  const names = new Set([...code.keys()].map(nameOf));
  const known = new Set([...skeleton, ...[...code.values()].map((text) => checksumOf(`${text}`))]);
  const namesakes = files.filter(
    ({ path, size }) =>
      names.has(nameOf(path)) && size <= FILE_MAX && !/(^|\/)contract\//.test(path),
  );
  const paths: string[] = [];
  for (const file of namesakes.slice(0, MOST.compared)) {
    const content = await file.read().then(asUtf8, () => null);
    if (content !== null && content.length > 0 && !known.has(checksumOf(`${content}`))) {
      paths.push(file.path);
    }
  }
  return paths.slice(0, MOST.returned);
}

function nameOf(path: string): string {
  return posix.basename(originalName(path)).toLowerCase();
}
