/** Reads the files of a program in Go: the `.go` files beside the main file, and those in the folders that they import. */
import { posix } from 'node:path';
import { GO_SOURCE } from '../../grade/go/sources.ts';
import { RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import { GO_FILE, isGo, versionOf } from './code-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { checkCodeSize, utf8Of } from './imported-files.ts';

/**
 * The path of a package in a subfolder, such as `"raft/log"`, but not `"raft/contract"`. Each import of one has it.
 * Other strings that match do no harm.
 */
const IMPORT = /["`]raft\/(?!contract["`/])([\w-]+(?:\/[\w-]+)*)["`]/gi;

/**
 * Returns the content of each file by its path in the module. Leaves out a second version of a file,
 * such as `log (1).go` or `log-1.go` beside `log.go`, because the two would not compile together.
 *
 * @param name - The path that the main file gets.
 * @throws UnreadableError if the code is too large or not text.
 */
export async function goFiles(
  main: HandedInFile,
  files: readonly HandedInFile[],
  name = GO_FILE,
): Promise<ReadonlyMap<string, Buffer>> {
  const code = new Map<string, Buffer>();
  // The text of the first file with each plain name, see `plainGoName`.
  const firstVersions = new Map<string, string>();
  const home = posix.dirname(name);
  const folders = new Set([home]);
  let bytes = 0;
  // The set grows while the loop runs, because each file adds the folders that it imports.
  for (const folder of folders) {
    const fromHome = posix.relative(`/${home}`, `/${folder}`);
    for (const file of sourcesIn(fromHome, main, files)) {
      const path = file === main ? name : posix.join(folder, goName(file.path));
      bytes += file.size;
      checkCodeSize(bytes, name === GO_FILE ? RAFT_FILE : SERVICE_FILE);
      const content = await utf8Of(file, path);
      const text = `${content}`;
      // The kit's contract and a text file without Go are not the student's code.
      const isForeign = CONTRACT.test(text) || (TXT.test(file.path) && !PACKAGE.test(text));
      // A student disables an old version of a file by adding `.txt` to its name.
      const isParked =
        TXT.test(file.path) && [...code.values()].some((one) => areVersions(`${one}`, text));
      if (file !== main && (isForeign || isParked)) continue;
      const plain = posix.join(folder, plainGoName(path));
      const first = firstVersions.get(plain);
      if (first === undefined) firstVersions.set(plain, text);
      else if (areVersions(first, text)) continue;
      // Two different files can have the same path after renaming. The second one gets a number.
      const unusedPath = code.has(path) ? path.replace(/\.go$/, `-${code.size}.go`) : path;
      code.set(unusedPath, content);
      for (const [, imported = ''] of text.matchAll(IMPORT)) folders.add(imported);
    }
  }
  return code;
}

/**
 * Lists the files of one package. The main file comes first, and a name comes before its numbered versions.
 *
 * @param folder - The package's folder, relative to that of the main file.
 */
function sourcesIn(
  folder: string,
  main: HandedInFile,
  files: readonly HandedInFile[],
): readonly HandedInFile[] {
  const place = posix.join(posix.dirname(main.path), folder);
  // Some platforms accept only text files. If the main file ends in `.txt`, other such files may be Go, too.
  const isRenamed = (path: string): boolean => TXT.test(main.path) && TXT.test(path);
  const others = files
    .filter(({ path }) => path !== main.path && posix.dirname(path) === place)
    .filter(({ path }) => isGo(originalName(path)) || isRenamed(path))
    .filter(({ path }) => GO_SOURCE.test(versionOf(goName(path)).name))
    .sort(
      (one, other) =>
        Number(TXT.test(one.path)) - Number(TXT.test(other.path)) ||
        one.path.length - other.path.length,
    );
  return folder === '' ? [main, ...others] : others;
}

const TXT = /\.txt$/i;
const PACKAGE = /^\uFEFF?package\s/m;
/** A file of the kit's library, which a platform has moved out of its folder. */
const CONTRACT = /^\uFEFF?package contract\s*$/m;

/** Returns `log.go` for `log (1).go`, `log.go.txt` and `log.txt`. */
function goName(path: string): string {
  // `originalName` takes `log.txt` for `log.ts`.
  return posix.basename(originalName(path)).replace(/\.ts$/, '.go');
}

/** Returns the name that all versions of a file share: `log.go` for `Log.go` and `log-1.go`. */
export function plainGoName(path: string): string {
  return versionOf(goName(path)).name.toLowerCase();
}

/**
 * A declaration at the top level, such as `func (r *Raft) vote`. The groups are the type of a method's receiver, and
 * the declared name. It skips `init` and `_`, which Go allows several times.
 */
const DECLARED = /^(?:func(?: \(\w+ \*?(\w+)\))?|type|var|const) (?!(?:init|_)\b)(\w+)/gm;

/**
 * True if two files are versions of one file: they are equal, or declare the same name. The file names cannot tell,
 * because `part-1.go` and `part-2.go` may be two files that the student has named so.
 */
function areVersions(one: string, other: string): boolean {
  const namesIn = (text: string): readonly string[] =>
    Array.from(text.matchAll(DECLARED), ([, type = '', name]) => `${type}.${name}`);
  const names = new Set(namesIn(one));
  return one === other || namesIn(other).some((name) => names.has(name));
}
