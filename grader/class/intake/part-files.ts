/** Recognizes and reads a Raft or a service, in each language that a class can hand in. */
import { posix } from 'node:path';
import { RAFT_FILE } from '../../run/lab.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import { GO_FILE, isGo } from './code-files.ts';
import { goFiles } from './go-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { importedFiles } from './imported-files.ts';

/** The rules for recognizing and reading a Raft in one language. */
export interface RaftFinder {
  /** The name of the main file. */
  readonly main: string;
  /** The reason of the error for a submission with different Rafts. */
  readonly several: string;
  /** Matches the names that a renamed main file can have. */
  readonly renamed: RegExp;
  /** Matches the text of a main file. A file with another name must match it to count as one. */
  readonly mark: RegExp;
  /** A weaker test than `mark`, for a file that already has the name of the main file. */
  readonly faintMark: RegExp;
  /** Returns the files of the Raft by their paths in its folder. */
  codeOf(main: HandedInFile, files: readonly HandedInFile[]): Promise<ReadonlyMap<string, Buffer>>;
  /** True if the files offer a Raft to the grader. */
  offersRaft(code: ReadonlyMap<string, Buffer>): boolean;
}

/** Matches a line that begins with `export const raft`, or with `export { raft }`. */
const EXPORTS_RAFT = /^[^\S\r\n]*export(\s+(const|let|var)\s+raft\b|\s*\{[^}]*\braft\b[^}]*\})/m;
/** An `export *` might re-export `raft`. */
const EXPORTS_ALL = /^[^\S\r\n]*export\s*\*/m;
/** Matches a call of `contract.Serve(` in Go, unless a slash, as of a comment, comes before it in its line. */
const SERVES = /^[^/\r\n]*\bcontract\.Serve\(/m;

/** In the order of `LANGUAGES`. */
export const RAFT_FINDERS: readonly RaftFinder[] = [
  {
    main: RAFT_FILE,
    several: 'more than one Raft',
    renamed: /\.(ts|txt)$/i,
    mark: EXPORTS_RAFT,
    faintMark: /\bexport\b/,
    codeOf: (main, files) => importedFiles(main, RAFT_FILE, files),
    offersRaft: (code) =>
      [EXPORTS_RAFT, EXPORTS_ALL].some((one) => one.test(`${code.get(RAFT_FILE)}`)),
  },
  {
    main: GO_FILE,
    several: 'more than one Raft in Go',
    // This must not match more files. Each file that is read enters the hash of an unreadable submission, and a regrade
    // compares that hash with the one that an earlier release stored.
    renamed: /(\.go|raft[^/]*\.txt)$/i,
    mark: SERVES,
    faintMark: /\bpackage main\b/,
    codeOf: goFiles,
    offersRaft: (code) => [...code.values()].some((content) => SERVES.test(`${content}`)),
  },
];

/**
 * Reads a main file and the files that it imports, in either language.
 *
 * @param name - The path that the main file gets, such as `kv.ts` or `kv/kv.go`.
 */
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

/**
 * Moves the files of a part into a subfolder, so that they do not clash with the Raft's files.
 *
 * In TypeScript, all files move, and a new main file exports everything from the moved one. In Go, the package of the
 * main file stays. The other packages move, and their imports are rewritten.
 */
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
