/**
 * Finds the class in an export: the level that has a file or folder for each student. In this example, it is `lab2/`:
 *
 *     export.zip/readme.txt
 *     export.zip/lab2/ada/raft.ts
 *     export.zip/lab2/bob.zip
 *
 * The search looks at the holders of a level, which are the entries that may hold a Raft. It descends into a single
 * holder, and stops at several holders that are named like students, or at names that a course platform writes. It
 * never descends into a project, which is one student's folder with a main file or a package.json.
 */
import { basename, posix } from 'node:path';
import { LANGUAGES } from '../../run/languages.ts';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import { checksumOf } from '../../sandbox/files/contract.ts';
import { FILE_MAX } from '../../sandbox/files/source-limits.ts';
import { ClassError } from '../class-error.ts';
import { filesInArchive, isArchive, withoutEnding } from './archives.ts';
import { type ClassEntries, type ClassEntry, entryAt } from './class-entries.ts';
import { isTest, isWorkFile, MAIN_FILES } from './code-files.ts';
import { isExportName, readExportNames } from './export-names.ts';
import { GRADESCOPE_METADATA } from './gradescope.ts';
import { OLAT_TASK } from './handed-in.ts';
import { type OwnedFiles, ownedFilesIn } from './owner-list.ts';
import { UnreadableError } from './unreadable.ts';

export interface FoundClass extends ClassEntries {
  /** The names of the folders and archives that lead to the entries. */
  readonly pathParts: readonly string[];
  /** The paths of the files and folders beside that path. */
  readonly beside: readonly string[];
  /** Set if a list in the export names the owners of the entries. */
  readonly owned?: OwnedFiles;
}

/** The maximum number of folders and archives above a class. */
const DEPTH_MAX = 8;
/** A level with more holders than this is a class, whatever their names. Fewer can be versions or sections. */
const FEW = 10;

/** A student's folder in ILIAS, such as `Lovelace_Ada_ada_7001`. It marks a class even if only one has a Raft. */
const ILIAS = /^(?:[^_]+_){3,}(?!20\d\d$)\d{3,}$/;

/** The progress of the search for a class. */
interface Descent {
  readonly depth: number;
  /** Whether a list in the export may name the owners of the files. */
  readonly readsOwners: boolean;
}

/** Lists the submissions in a folder or archive. */
export async function openClass(path: string, readsOwners: boolean): Promise<FoundClass> {
  const named = await entryAt(path);
  const top = await named.open().catch((error: unknown) => {
    if (!(error instanceof UnreadableError)) throw error;
    throw new ClassError(`cannot read the submissions: ${error.message}`);
  });
  const found = await classIn(top, { depth: 0, readsOwners });
  if (found !== null) return found;
  // A folder can be a class of one student. An archive with at most one Raft is a single submission.
  const isClass = named.isFolder || (await hasSeveralRafts(top.entries));
  if (isClass && !isKitProject(top.entries)) return { ...top, pathParts: [], beside: [] };
  top.close();
  return { entries: [named], pathParts: [], beside: [], close: () => {} };
}

async function hasSeveralRafts(entries: readonly ClassEntry[]): Promise<boolean> {
  return (
    entries.every(({ name }) => !MAIN_FILES.includes(name)) && (await holdersIn(entries)).length > 1
  );
}

/**
 * True if a folder that counts as one submission looks like a class itself.
 *
 * @param skeleton - See `skeletonFiles`. A copy of the skeleton is no student.
 */
export async function holdsClass(
  entry: ClassEntry,
  skeleton: ReadonlySet<string>,
): Promise<boolean> {
  const inner = entry.isFolder ? await tryOpen(entry) : null;
  const holders = inner === null || isProject(inner.entries) ? [] : await holdersIn(inner.entries);
  if (!areStudents(holders)) return false;
  const changed: ClassEntry[] = [];
  for (const holder of holders.filter(({ name }) => name !== OLAT_TASK)) {
    if (!(await isSkeleton(holder, skeleton).catch(() => false))) changed.push(holder);
  }
  return areStudents(changed);
}

/** True if all code in the folders with a Raft is from the skeleton. */
async function isSkeleton(holder: ClassEntry, skeleton: ReadonlySet<string>): Promise<boolean> {
  const outer = await holder.files();
  const [only, other] = outer.filter(({ path }) => isArchive(path) || isWorkFile(path));
  // If the entry has just one archive and no loose code, the code is in that archive.
  const isPacked = only !== undefined && other === undefined && isArchive(only.path);
  const files = isPacked ? await filesInArchive(only) : outer;
  const roots = files
    .filter(({ path }) => LANGUAGES.some(({ file }) => file === posix.basename(path)))
    .map(({ path }) => path.slice(0, path.lastIndexOf('/') + 1));
  const code = files.filter(
    ({ path }) => isWorkFile(path) && !isTest(path) && roots.some((root) => path.startsWith(root)),
  );
  // With far more files than the skeleton, it counts as changed, and the files are not read.
  if (code.length === 0 || code.length > 2 * skeleton.size) return false;
  for (const { size, read } of code) {
    if (size > FILE_MAX || !skeleton.has(checksumOf(`${await read()}`))) return false;
  }
  return true;
}

/**
 * Searches a level and the levels below it for the class.
 *
 * @returns `null` if there is no class. The level stays open then.
 */
async function classIn(level: ClassEntries, descent: Descent): Promise<FoundClass | null> {
  const { depth, readsOwners } = descent;
  const here: FoundClass = { ...level, pathParts: [], beside: [] };
  // A level is the class if an owner list or a platform names its students.
  const isPlain = !isExport(level.entries) && !isProject(level.entries);
  const place = { isPlain, isTop: depth === 0 };
  const owned = readsOwners ? await ownedFilesIn(level.entries, place) : null;
  if (owned !== null) return { ...here, entries: owned.entries, owned };
  if (isExport(level.entries)) return here;
  if (isProject(level.entries) || depth > DEPTH_MAX) return null;
  const holders = await holdersIn(level.entries);
  const [only, ...others] = holders;
  if (only === undefined) return null;
  // A single holder may contain the class. Several holders may be the exports of the sections of a course.
  const below =
    others.length === 0 ? await classBelow(only, descent) : await joinedExports(holders, descent);
  if (below === null) return areStudents(holders) || ILIAS.test(only.name) ? here : null;
  const rest = withoutIgnored(level.entries).filter((entry) => !holders.includes(entry));
  // What looks like a class below may be one student with several Rafts, among students who have none. This level is
  // the class then, if it has at least as many other folders as the level below has entries.
  const folders = rest.filter(({ isFolder }) => isFolder).length;
  if (!isExport(below.entries) && folders >= below.entries.length) {
    below.close();
    return here;
  }
  const close = (): void => {
    below.close();
    level.close();
  };
  return { ...below, beside: [...rest.map(({ name }) => name), ...below.beside], close };
}

/** Searches inside a folder or archive, and adds its name to the paths of the result. */
async function classBelow(entry: ClassEntry, descent: Descent): Promise<FoundClass | null> {
  const inner = await tryOpen(entry);
  const found =
    inner === null ? null : await classIn(inner, { ...descent, depth: descent.depth + 1 });
  if (found === null) {
    inner?.close();
    return null;
  }
  const beside = found.beside.map((name) => `${entry.name}/${name}`);
  return { ...found, pathParts: [entry.name, ...found.pathParts], beside };
}

/** Joins the exports of several sections. Returns `null` unless all entries are exports with different students. */
async function joinedExports(
  holders: readonly ClassEntry[],
  descent: Descent,
): Promise<FoundClass | null> {
  if (holders.length > FEW) return null;
  const parts: FoundClass[] = [];
  const close = (): void => {
    for (const part of parts) part.close();
  };
  const seen = new Set<string>();
  for (const holder of holders) {
    const part = await classBelow(holder, descent);
    if (part !== null) parts.push(part);
    const mayBeBlackboard = true;
    const names = readExportNames(part?.entries.map(({ name }) => name) ?? [], mayBeBlackboard);
    const ids = [...names.values()].map(({ id }) => id);
    if (ids.length === 0 || ids.some((id) => seen.has(id))) {
      close();
      return null;
    }
    for (const id of ids) seen.add(id);
  }
  const entries = parts.flatMap((part) => part.entries);
  return { entries, pathParts: [], beside: parts.flatMap(({ beside }) => beside), close };
}

function tryOpen(entry: ClassEntry): Promise<ClassEntries | null> {
  return entry.open().catch((error: unknown) => {
    if (error instanceof UnreadableError) return null;
    throw error;
  });
}

function withoutIgnored(entries: readonly ClassEntry[]): readonly ClassEntry[] {
  return entries.filter(({ name }) => !isIgnored(name));
}

/** True if a course platform has named the entries. */
export function isExport(entries: readonly ClassEntry[]): boolean {
  return withoutIgnored(entries).some(
    ({ name }) => name === GRADESCOPE_METADATA || isExportName(name),
  );
}

function isProject(entries: readonly ClassEntry[]): boolean {
  return entries.some(({ name }) => MAIN_FILES.includes(name) || name === 'package.json');
}

/** True for a student's copy of the kit: a project with `skeleton/`, and no folder that is named like a person. */
function isKitProject(entries: readonly ClassEntry[]): boolean {
  const folders = withoutIgnored(entries).filter(
    ({ name, isFolder }) => isFolder || isArchive(name),
  );
  const names = folders.map(({ name }) => withoutEnding(name));
  return (
    isProject(entries) &&
    names.includes('skeleton') &&
    names.every((name) => wordsOf(name).every((word) => PROJECT_WORD.test(word)))
  );
}

/**
 * Returns the entries that may hold a Raft. It stops as soon as it has more than `FEW`. An archive and its unpacked
 * folder, such as `ada.zip` and `ada`, count once.
 */
async function holdersIn(entries: readonly ClassEntry[]): Promise<readonly ClassEntry[]> {
  const holders = new Map<string, ClassEntry>();
  for (const entry of withoutIgnored(entries)) {
    const name = withoutEnding(entry.name);
    if (name === 'skeleton' || holders.has(name)) continue;
    if (await mayHoldRaft(entry)) holders.set(name, entry);
    if (holders.size > FEW) break;
  }
  return [...holders.values()];
}

function mayHoldRaft(entry: ClassEntry): Promise<boolean> {
  return entry.files().then(
    (files) => files.some(({ path }) => isArchive(path) || MAIN_FILES.includes(basename(path))),
    // A whole class can exceed the limits of one submission.
    (error: unknown) => error instanceof UnreadableError && error.verdict !== 'forbidden',
  );
}

/** The words with which students name the parts and versions of a project, also `v2`, `lab2a` and `2b`. */
const PROJECT_WORD =
  /^(raft|kv|skeleton|reference|solution|src|dist|build|out|docs|spec|tests?|backup|bak|copy|old|new|final|draft|working|first|second|last|latest|my|of|(v|version|attempt|try|labs?|part)\d*[a-z]?|\d[a-z])$/;

/** True if several entries are named like people, and not like `backup`, `lab 2A` or `ada-v1` beside `ada-v2`. */
function areStudents(holders: readonly ClassEntry[]): boolean {
  const names = holders.map(({ name }) => wordsOf(withoutEnding(name)));
  // The words that tell the names apart: `v1` and `v2` for `ada-v1` and `ada-v2`.
  const distinctive = names.map((words) =>
    words.filter((word) => !names.every((other) => other.includes(word))),
  );
  const isVersion = (words: readonly string[], at: number): boolean => {
    const hasNoName = words.every((word) => PROJECT_WORD.test(word) || /^\d+$/.test(word));
    // A number needs a project word beside it: `student 1` and `1001` are people, but `Version 1` is not.
    const hasProjectWord = (names[at] ?? []).some(
      (word) => PROJECT_WORD.test(word) && word !== 'raft',
    );
    return hasNoName && hasProjectWord;
  };
  if (holders.length > FEW) return true;
  return distinctive.filter((words, at) => !isVersion(words, at)).length > 1;
}

function wordsOf(name: string): readonly string[] {
  return name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}
