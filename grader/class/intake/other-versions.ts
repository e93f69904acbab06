/** Finds files that a student may have wanted graded, such as `log (1).ts` beside `log.ts`. */
import { posix } from 'node:path';
import { MAIN_CODE } from '../../run/lab-kinds.ts';
import { formsOf, supportsIn } from '../../run/languages.ts';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import { FILE_MAX } from '../../sandbox/files/source-limits.ts';
import { asUtf8, isGo } from './code-files.ts';
import { plainGoName } from './go-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { namesakesOf, partFiles } from './part-files.ts';
import { UnreadableError } from './unreadable.ts';

/** The maximum number of other main files that are read, of files that are compared, and of those that are returned. */
const MOST = { mains: 5, compared: 200, returned: 5 } as const;

/** Matches the paths in a folder `contract`, which belongs to the kit. */
const CONTRACT = /(^|\/)contract\//;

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
  const names = new Set([...code.keys()].filter((path) => !CONTRACT.test(path)).map(nameOf));
  const used = [...code.values(), ...(await otherPart(code, files))];
  const known = new Set([...skeleton, ...used.map((text) => checksumOf(`${text}`))]);
  const namesakes = files.filter(
    ({ path, size }) => names.has(nameOf(path)) && size <= FILE_MAX && !CONTRACT.test(path),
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

/**
 * Returns the files of the service if `code` is the Raft, and the reverse. Both can have an `effects.ts`, for example,
 * and one is not another version of the other.
 */
async function otherPart(
  code: ReadonlyMap<string, Buffer>,
  files: readonly HandedInFile[],
): Promise<readonly Buffer[]> {
  const ofStudent = files.filter(({ path }) => !CONTRACT.test(path));
  // The main files that `code` lacks, in the languages that can be handed in.
  const mains = MAIN_CODE.flatMap(formsOf)
    .filter(({ file, language }) => !code.has(file) && supportsIn(language, 'pack'))
    .flatMap(({ file }) => namesakesOf(file, ofStudent).map((main) => ({ main, file })));
  const contents: Buffer[] = [];
  for (const { main, file } of mains.slice(0, MOST.mains)) {
    try {
      contents.push(...(await partFiles(main, file, files)).values());
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
    }
  }
  return contents;
}

function nameOf(path: string): string {
  const name = posix.basename(originalName(path));
  return isGo(name) ? plainGoName(name) : name.toLowerCase();
}
