/** Finds and reads a Raft or a service by the name of its main file, in any language. */
import { posix } from 'node:path';
import { originalName } from '../../grade/sandbox/saved-files.ts';
import { GO_FILE, isGo } from './code-files.ts';
import { goFiles } from './go-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { importedFiles } from './imported-files.ts';

/** @param name - The path that the main file gets, such as `kv.ts` or `kv/kv.go`. */
export function partFiles(
  main: HandedInFile,
  name: string,
  files: readonly HandedInFile[],
): Promise<ReadonlyMap<string, Buffer>> {
  return isGo(name) ? goFiles(main, files, name) : importedFiles(main, name, files);
}

/** Lists the files with the name of a main file. `KV.ts`, `kv (1).ts`, `kv.ts.txt` and `kv.txt` count as `kv.ts`. */
export function namesakesOf(name: string, files: readonly HandedInFile[]): readonly HandedInFile[] {
  const paths = new Set(files.map(({ path }) => path));
  // A file beside raft.go belongs to the Raft, whatever its name.
  const isOfRaft = (path: string): boolean =>
    isGo(name) && name !== GO_FILE && paths.has(posix.join(path, '..', GO_FILE));
  const plain = (path: string): string => posix.basename(originalName(path)).toLowerCase();
  return files.filter(({ path }) => plain(path) === plain(name) && !isOfRaft(path));
}

/** Moves the files of a part that are not in the package of its main file into a folder, where the part finds them. */
export function movedInto(
  folder: string,
  code: ReadonlyMap<string, Buffer>,
  main: string,
): ReadonlyMap<string, Buffer> {
  if (!isGo(main)) {
    const moved = [...code].map(([path, content]) => [`${folder}/${path}`, content] as const);
    return new Map([...moved, [main, Buffer.from(`export * from './${folder}/${main}';\n`)]]);
  }
  const packages = new Set([...code.keys()].map((path) => posix.dirname(path)));
  packages.delete(posix.dirname(main));
  const relinked = (all: string, path: string): string =>
    packages.has(path) ? `"raft/${folder}/${path}"` : all;
  return new Map(
    [...code].map(([path, content]) => [
      packages.has(posix.dirname(path)) ? `${folder}/${path}` : path,
      Buffer.from(`${content}`.replace(/"raft\/([\w/-]+)"/g, relinked)),
    ]),
  );
}
