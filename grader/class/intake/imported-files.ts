/** Reads the files of a Raft or a service: the main file, and all files that it imports from its folder. */
import { posix } from 'node:path';
import { RAFT_FILE } from '../../run/lab.ts';
import { kindOfFile } from '../../run/lab-kinds.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import { asUtf8, isText } from './code-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { UnreadableError } from './unreadable.ts';

/** The maximum size of the code, in bytes. The whole reference is 0.2 MB. */
export const CODE_MAX = 4_000_000;

/** A relative path in quotes, such as `'./log.ts'`. Each import has one. Other strings that match do no harm. */
const IMPORT = /(["'`])(\.\.?(?:\/[^"'`\p{Cc}]*)?)\1/gu;

/**
 * Returns the content of each file by its path in the folder of the main file.
 *
 * Each file is stored under the name that the import uses, even if its actual name differs slightly. Windows and macOS
 * ignore case, so on those systems an import of `./Log.ts` finds `log.ts`. Browsers may rename a downloaded `log.ts` to
 * `log (1).ts`.
 *
 * @param name - The name that the main file gets.
 * @throws UnreadableError if the code is too large or not text.
 */
export async function importedFiles(
  main: HandedInFile,
  name: string,
  files: readonly HandedInFile[],
): Promise<ReadonlyMap<string, Buffer>> {
  const folder = main.path.slice(0, main.path.lastIndexOf('/') + 1);
  const exact = new Map(
    files
      .filter(({ path }) => path.startsWith(folder))
      .map((file) => [file.path.slice(folder.length), file] as const),
  );
  const folded = new Map([...exact].map(([path, file]) => [fold(path), file]));
  const code = new Map<string, Buffer>();
  const waiting: [path: string, file: HandedInFile][] = [[name, main]];
  let bytes = 0;
  // The list grows while the loop runs, because each file adds the files that it imports.
  for (const [path, file] of waiting) {
    if (code.has(path)) continue;
    bytes += file.size;
    checkCodeSize(bytes, name);
    const content = isText(path) ? await utf8Of(file, path) : await file.read();
    code.set(path, content);
    if (!isText(path)) continue;
    for (const [, , specifier = ''] of content.toString('utf8').matchAll(IMPORT)) {
      const wanted = namesFor(posix.join(posix.dirname(path), specifier));
      const found = wanted.filter((one) => exact.has(one));
      const similar = found.length > 0 ? found : wanted.filter((one) => folded.has(fold(one)));
      for (const one of similar) {
        const next = exact.get(one) ?? folded.get(fold(one));
        if (next !== undefined) waiting.push([one, next]);
      }
    }
  }
  return code;
}

/** @param main - The file of the kind of lab. */
export function checkCodeSize(bytes: number, main: string = RAFT_FILE): void {
  if (bytes <= CODE_MAX) return;
  const { noun } = kindOfFile(main);
  const text = `the ${noun} has more than ${CODE_MAX / 1_000_000} MB of code. Hand in only your ${noun}.`;
  throw new UnreadableError('too much code', text);
}

/** @param name - The name of the file in an error. */
export async function utf8Of(file: HandedInFile, name: string): Promise<Buffer> {
  const content = asUtf8(await file.read());
  if (content !== null) return content;
  const text = 'this is not text in UTF-8. Save the file as UTF-8.';
  throw new UnreadableError('a file that is not UTF-8', text, name);
}

/** The files that an import can resolve to, as in `resolveImport`. */
function namesFor(path: string): readonly string[] {
  const endings = ['', '.ts', '.mts', '.js', '.mjs', '.json'];
  return [
    ...endings.map((ending) => `${path}${ending}`),
    path.replace(/\.(m?)js$/, '.$1ts'),
    ...['index.ts', 'index.js'].map((name) => posix.join(path, name)),
  ];
}

/** Returns the form in which similar paths are equal: `log.ts` for `Log (1).ts`. */
function fold(path: string): string {
  return originalName(path).normalize('NFC').toLowerCase();
}
