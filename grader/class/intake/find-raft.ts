/** Finds the Raft in the files that somebody handed in, including nested folders and archives. */
import { posix } from 'node:path';
import { checksumOf, EARLIER_CHECKSUM } from '../../grade/sandbox/contract.ts';
import { FILE_MAX } from '../../grade/sandbox/source-limits.ts';
import { filesInArchive, isArchive } from './archives.ts';
import { isCode, isModule } from './code-files.ts';
import { checkedFiles, filesInFolder, type HandedInFile } from './handed-in.ts';
import { importedFiles } from './imported-files.ts';
import { otherVersions } from './other-versions.ts';
import { printable, UnreadableError } from './unreadable.ts';

/** A Raft with the files that it imports. */
export interface FoundRaft {
  /** The folder with `raft.ts`, for example `final.zip/skeleton`; empty for the top folder. */
  readonly folder: string;
  /** The content of each file, by its path in the folder. */
  readonly code: ReadonlyMap<string, Buffer>;
  /** Remarks for the student. */
  readonly notes: readonly string[];
  /** True if another version of a graded file was handed in, too. A note names it. */
  readonly hasUnusedFiles: boolean;
  /** True if a later upload has no Raft, so that an earlier one counts. A note says why. */
  readonly hasSkippedUpload: boolean;
}

type Candidate = Omit<FoundRaft, 'hasUnusedFiles' | 'hasSkippedUpload'>;

const MAIN_FILE = 'raft.ts';

/** Returns the checksums of the skeleton's files, as any release handed them out. Its tests do not count. */
export async function skeletonFiles(folder: string): Promise<ReadonlySet<string>> {
  const files = (await filesInFolder(folder)).filter(
    ({ path }) => (isCode(path) || isModule(path)) && !path.includes('.test'),
  );
  const contents = await Promise.all(files.map((file) => file.read()));
  return new Set([
    EARLIER_CHECKSUM,
    ...contents.map((content) => checksumOf(content.toString('utf8'))),
  ]);
}

/**
 * Searches all folders, and all archives that were handed in directly. Opens nested archives only if it has found no
 * Raft, or only the untouched skeleton.
 *
 * @param skeleton - The checksums of the skeleton's files. An untouched skeleton beside a Raft does not count.
 * @throws UnreadableError if there is no Raft, or more than one.
 */
export async function findRaft(
  handedIn: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
): Promise<FoundRaft> {
  let files = checkedFiles(handedIn);
  let last: UnreadableError | undefined;
  for (let tries = 1; ; tries += 1) {
    const newest = lastVersions(files);
    try {
      const raft = await raftIn(newest, skeleton);
      const notes = last === undefined ? raft.notes : [...raft.notes, skippedNote(last.message)];
      return { ...raft, notes, hasSkippedUpload: last !== undefined };
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
      last ??= error;
      if (newest.length === files.length || tries === RAFTS_MAX) throw last;
      const tried = new Set(newest.filter(({ path }) => VERSION.test(path)));
      files = files.filter((file) => !tried.has(file));
    }
  }
}

/** Lists the files of the last attempt, with the content of all archives. */
export async function unpackedFiles(
  handedIn: readonly HandedInFile[],
): Promise<readonly HandedInFile[]> {
  const opener = new ArchiveOpener();
  let files = lastVersions(checkedFiles(handedIn));
  while (files.some(({ path }) => isArchive(path))) files = await opener.open(files, () => true);
  const [problem] = opener.problems;
  if (files.length === 0 && problem !== undefined) throw problem;
  return files;
}

/** Returns the note for a Raft that counts because of a problem with the last upload. */
export function skippedNote(problem: string): string {
  return `An earlier upload counts, because the last one has no Raft to grade: ${problem}`;
}

/** The note for a Raft in which the student has written nothing. */
export const UNTOUCHED = 'All files are unchanged from the skeleton.';

async function raftIn(
  handedIn: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
): Promise<Omit<FoundRaft, 'hasSkippedUpload'>> {
  const opener = new ArchiveOpener();
  let files = await opener.open(handedIn, (path) => !path.includes('/'));
  let mains = await mainFilesIn(files, skeleton);
  while (files.some(({ path }) => isArchive(path)) && !(await hasOwnCode(mains, files, skeleton))) {
    files = await opener.open(files, () => true);
    mains = await mainFilesIn(files, skeleton);
  }
  const [problem] = opener.problems;
  if (mains.length === 0) throw problem ?? missing(MAIN_FILE, files);
  if (mains.length > RAFTS_MAX) throw severalRafts(mains.map(({ path }) => folderOf(path)));
  const notes = opener.problems.map(({ message }) => `An archive was ignored: ${message}`);
  const found: Candidate[] = [];
  for (const main of mains) {
    const name = posix.basename(main.path);
    const renamed = name === MAIN_FILE ? [] : [`${printable(name)} was graded as ${MAIN_FILE}.`];
    const code = await importedFiles(main, MAIN_FILE, files);
    found.push({ folder: folderOf(main.path), code, notes: [...notes, ...renamed] });
  }
  const raft = theOnlyOne(found, skeleton);
  if (`${raft.code.get(MAIN_FILE)}`.trim() === '') {
    throw new UnreadableError('an empty file', `${MAIN_FILE} is empty. Hand it in again.`);
  }
  const unused = await otherVersions(raft.code, files, skeleton);
  if (unused.length === 0) return { ...raft, hasUnusedFiles: false };
  const note = `Another version of a graded file was ignored: ${unused.map(printable).join(', ')}.`;
  return { ...raft, notes: [...raft.notes, note], hasUnusedFiles: true };
}

async function hasOwnCode(
  mains: readonly HandedInFile[],
  files: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
): Promise<boolean> {
  for (const main of mains) {
    if (!isUntouched(await importedFiles(main, MAIN_FILE, files), skeleton)) return true;
  }
  return false;
}

export function isUntouched(code: FoundRaft['code'], skeleton: ReadonlySet<string>): boolean {
  return [...code.values()].every((content) => skeleton.has(checksumOf(content.toString('utf8'))));
}

/** Microsoft Teams puts each attempt into its own folder: `Version 1`, `Version 2`, … */
const VERSION = /^(.*\/)?Version (\d+)\//;

/** Keeps only the last attempt. */
function lastVersions(files: readonly HandedInFile[]): readonly HandedInFile[] {
  const versionIn = (path: string): readonly [place: string, version: number] => {
    const [, place = '', version = 0] = VERSION.exec(path) ?? [];
    return [place, Number(version)];
  };
  const last = new Map<string, number>();
  for (const { path } of files) {
    const [place, version] = versionIn(path);
    last.set(place, Math.max(version, last.get(place) ?? 0));
  }
  return files.filter(({ path }) => {
    const [place, version] = versionIn(path);
    return version === 0 || version === last.get(place);
  });
}

/** The maximum number of Rafts to compare. A submission with more is refused. */
const RAFTS_MAX = 10;
/** The maximum number of archives to open. A submission with more is refused. */
const ARCHIVES_MAX = 20;

/** Replaces archives with their contents. */
class ArchiveOpener {
  /** The errors of the archives that could not be opened. */
  readonly problems: UnreadableError[] = [];
  #opened = 0;

  async open(
    files: readonly HandedInFile[],
    isWanted: (path: string) => boolean,
  ): Promise<readonly HandedInFile[]> {
    const all: HandedInFile[] = [];
    for (const file of files) {
      if (!isArchive(file.path) || !isWanted(file.path)) all.push(file);
      else all.push(...(await this.#contentOf(file)));
    }
    return checkedFiles(all);
  }

  async #contentOf(archive: HandedInFile): Promise<readonly HandedInFile[]> {
    this.#opened += 1;
    if (this.#opened > ARCHIVES_MAX) {
      const text = `there are more than ${ARCHIVES_MAX} archives. Hand in only your Raft.`;
      throw new UnreadableError('too many archives', text);
    }
    try {
      const files = await filesInArchive(archive);
      return files.map((file) => ({ ...file, path: `${archive.path}/${file.path}` }));
    } catch (error) {
      if (!(error instanceof UnreadableError)) throw error;
      this.problems.push(error);
      return [];
    }
  }
}

/**
 * Returns each `raft.ts`, except those in a subfolder of another Raft that are its modules or backups. If there is no
 * `raft.ts`, returns the files that export `raft`.
 */
async function mainFilesIn(
  files: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
): Promise<readonly HandedInFile[]> {
  // Skips `contract/raft.ts`, which belongs to the kit.
  const named = files.filter(
    ({ path }) => posix.basename(path) === MAIN_FILE && !/(^|\/)contract\/[^/]+$/.test(path),
  );
  if (named.length === 0) return exportersIn(files);
  const mains = new Set(named.toSorted((one, other) => one.path.length - other.path.length));
  for (const outer of mains) {
    const folder = folderOf(outer.path);
    const below = [...mains].filter(({ path }) => isBelow(folder, folderOf(path)));
    if (below.length === 0) continue;
    const code = await importedFiles(outer, MAIN_FILE, files);
    const isRaft = /\bexport\b/.test(`${code.get(MAIN_FILE)}`) && !isUntouched(code, skeleton);
    for (const inner of below) {
      const way = posix.relative(folder, inner.path);
      const isBackup = isRaft && !MAY_BE_NEWER.test(way);
      if (isBackup || code.has(way)) mains.delete(inner);
    }
  }
  return named.filter((file) => mains.has(file));
}

/** Matches the path of a Raft in a subfolder if the Raft above it may be the backup. Students work in `skeleton/`. */
const MAY_BE_NEWER = /^(skeleton|final|solution)\/raft\.ts$/i;

/** True for `skeleton` and `skeleton/old`, but not for `skeleton` and `skeleton/old.zip`. */
function isBelow(outer: string, inner: string): boolean {
  const way = posix.relative(outer, inner);
  return way !== '' && !way.startsWith('..') && !way.split('/').some(isArchive);
}

const SOURCE = /\.(ts|txt)$/i;
const EXPORTS_RAFT = /^[^\S\r\n]*export(\s+(const|let|var)\s+raft\b|\s*\{[^}]*\braft\b[^}]*\})/m;

/**
 * Returns the files that export `raft` but are not named `raft.ts`, such as `Raft.ts`, `raft (1).ts` and `raft.txt`.
 */
async function exportersIn(files: readonly HandedInFile[]): Promise<readonly HandedInFile[]> {
  const found: HandedInFile[] = [];
  for (const file of files) {
    if (!SOURCE.test(file.path) || file.size > FILE_MAX || file.size === 0) continue;
    if (EXPORTS_RAFT.test((await file.read()).toString('utf8'))) found.push(file);
  }
  return found;
}

/** True if the main file exports `raft`, or has an `export *` that might re-export it. */
function canExportRaft(code: FoundRaft['code']): boolean {
  const text = `${code.get(MAIN_FILE)}`;
  return EXPORTS_RAFT.test(text) || /^[^\S\r\n]*export\s*\*/m.test(text);
}

/**
 * Returns the only Raft, ignoring untouched skeletons and any `raft.ts` that does not export `raft`. If several are
 * left, returns the one that contains all files of the others.
 */
function theOnlyOne(all: readonly Candidate[], skeleton: ReadonlySet<string>): Candidate {
  const exporting = all.filter(({ code }) => canExportRaft(code));
  const named = exporting.length === 0 ? all : exporting;
  const begun = named.filter(({ code }) => !isUntouched(code, skeleton));
  const rafts = begun.length === 0 ? named : begun;
  const whole = rafts.find((one) => rafts.every((other) => includes(one, other)));
  if (whole !== undefined && begun.length > 0) return whole;
  if (whole !== undefined) {
    return { ...whole, notes: [...whole.notes, UNTOUCHED] };
  }
  throw severalRafts(rafts.map(({ folder }) => folder));
}

/** The reason of the error for a submission with different Rafts. */
export const SEVERAL_RAFTS = 'more than one Raft';

/** Returns `raft.ts` or `skeleton/raft.ts`; `null` if there are both, or neither. Links out of the folder do not count. */
export function usualRaft(files: readonly HandedInFile[]): string | null {
  const [usual, other] = files.filter(({ path }) => /^(skeleton\/)?raft\.ts$/.test(path));
  return usual === undefined || other !== undefined ? null : usual.path;
}

function severalRafts(folders: readonly string[]): UnreadableError {
  const names = folders.slice(0, 5).map((folder) => printable(posix.join(folder, MAIN_FILE)));
  const list = new Intl.ListFormat('en').format(names);
  const start = folders.length > names.length ? ', for example' : ':';
  const text = `found ${folders.length} Rafts${start} ${list}. Hand in only one.`;
  return new UnreadableError(SEVERAL_RAFTS, text);
}

/** True if the first has all files of the second. */
export function includes(one: Pick<FoundRaft, 'code'>, other: Pick<FoundRaft, 'code'>): boolean {
  return [...other.code].every(([name, content]) => one.code.get(name)?.equals(content));
}

/** Says which files were found instead of the wanted one. */
export function missing(wanted: string, files: readonly HandedInFile[]): UnreadableError {
  const names = files.map(({ path }) => printable(path));
  const code = names.filter(isModule(wanted) ? isModule : isCode);
  const shown = (code.length > 0 ? code : names).slice(0, 5).join(', ');
  const found =
    shown === '' ? 'There are no files, or only hidden ones.' : `Found instead: ${shown}.`;
  return new UnreadableError(`no ${wanted}`, `no ${wanted} found. ${found}`);
}

export function folderOf(path: string): string {
  const folder = posix.dirname(path);
  return folder === '.' ? '' : folder;
}
