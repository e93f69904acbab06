/** Reads the single source files that a student loads into the page, and checks any file that is loaded. */
import { decodeSource, originalName } from '../../sandbox/files/saved-files.ts';
import { FILE_MAX, tooLarge } from '../../sandbox/files/source-limits.ts';
import type { SourceFiles } from '../lab-site.ts';
import { filesWhere, isSource, isTla, MODULE_FILE, nameProblem } from './file-names.ts';
import { WorkError } from './work-error.ts';

/** Matches the folders of a path, and a `.txt` after `.tla`: both ends of `labs/specify.tla.txt`. */
const FOLDERS_OR_TXT = /^.*\/|(?<=\.tla)\.txt$/g;

/**
 * Recognizes the TLA+ module of lab 2S, even if a browser or Windows has renamed it. For example, it returns
 * `Specify.tla` for `specify (1).tla.txt`. Returns `undefined` for any other file.
 */
export function moduleIn(path: string): string | undefined {
  const name = originalName(path.toLowerCase().replace(FOLDERS_OR_TXT, ''));
  return name === MODULE_FILE.toLowerCase() ? MODULE_FILE : undefined;
}

/**
 * Reads single files, and returns them by their paths in the work. A browser does not tell the folder of a picked file.
 * So it gets the path of a file in the work that has its name. Otherwise it goes to the top.
 *
 * @param shown - The files of the open lab. Of several files with the name, they win unless another one is more alike.
 * @throws WorkError
 */
export async function looseFiles(
  picked: readonly File[],
  work: SourceFiles,
  { shown, contract }: { readonly shown: SourceFiles; readonly contract: SourceFiles },
): Promise<SourceFiles> {
  const files = new Map<string, string>();
  for (const file of picked) {
    const name = moduleIn(file.name) ?? originalName(file.name);
    const isKnownTla = moduleIn(name) !== undefined || (isTla(name) && name in shown);
    if (!isSource(name) && !isKnownTla)
      refuse(
        `${file.name} is not a .ts file. Pick one zip file, or only .ts files and Specify.tla.`,
      );
    checkNameAndSize(name, file.size);
    const text = decodeFile(name, await bytesOf(file));
    refuseContract(name, text, contract);
    const namesakes = Object.keys(filesNamed(name, work));
    const fitting = namesakes.length > 1 ? namesakes.filter((one) => one in shown) : namesakes;
    const [onlyFit] = fitting.length === 1 ? fitting : [];
    const path = mostAlike(text, filesNamed(name, work)) ?? onlyFit ?? name;
    if (files.has(path)) refuse(`two files are versions of ${path}. Pick one of them.`);
    files.set(path, text);
  }
  return Object.fromEntries(files);
}

/** Refuses a file of the contract, also of another release. Some have the same names as the student's files. */
export function refuseContract(name: string, text: string, contract: SourceFiles): void {
  const path = mostAlike(text, filesNamed(name, contract));
  if (path === undefined) return;
  refuse(`${name} is the kit's ${path}, which the page has already. Pick only your own files.`);
}

function filesNamed(name: string, files: SourceFiles): SourceFiles {
  return filesWhere(files, (path) => path.split('/').at(-1) === name);
}

/** The path of the file that has the most lines of a text, if that is more than half of those with a word. */
function mostAlike(text: string, files: SourceFiles): string | undefined {
  const linesOf = (one: string): readonly string[] =>
    one
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => /\w/.test(line));
  const lines = linesOf(text);
  const counts = Object.values(files).map((other) => {
    const known = new Set(linesOf(other));
    return lines.filter((line) => known.has(line)).length;
  });
  const most = Math.max(0, ...counts);
  const isClear = most > lines.length / 2 && counts.indexOf(most) === counts.lastIndexOf(most);
  return isClear ? Object.keys(files)[counts.indexOf(most)] : undefined;
}

export function checkNameAndSize(path: string, size: number): void {
  // The rules for names are for source files, and would refuse those of TLA+.
  const problem = isTla(path) ? null : nameProblem(path);
  if (problem !== null) refuse(`${path}: ${problem}`);
  if (size > FILE_MAX) refuse(`${path}: ${tooLarge(size)}`);
}

export async function bytesOf(file: File): Promise<Uint8Array> {
  const content = await file
    .arrayBuffer()
    .catch(() => refuse(`${file.name} cannot be read. Pick it again.`));
  return new Uint8Array(content);
}

export function decodeFile(path: string, bytes: Uint8Array): string {
  const text = decodeSource(bytes);
  if (text === null) refuse(`${path} is not text. Save the file as UTF-8.`);
  return text.replace(/\r\n?/g, '\n');
}

export function refuse(reason: string): never {
  throw new WorkError(`Nothing was loaded: ${reason}`);
}
