/**
 * Reads an owner list: a CSV file inside an export that names the owner of each file. The platform Stud.IP writes one,
 * called `archive_filelist.csv`.
 *
 * A student can hand in an archive, or "loose" files, which are source files that were uploaded one by one.
 */
import { posix } from 'node:path';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { mostMatch } from '../lists/cells.ts';
import { classListOf, type ListedPerson } from '../lists/class-list.ts';
import { type CsvTable, readTable, TABLE_BYTES_MAX } from '../lists/table.ts';
import { isArchive } from './archives.ts';
import type { ClassEntry } from './class-entries.ts';
import { isWorkFile } from './code-files.ts';
import { folderDateOrder, folderTime } from './folder-times.ts';
import { UnreadableError } from './unreadable.ts';

export interface FileOwner {
  readonly person: Person;
  readonly submitted: string | null;
  /** The name that the student gave the file. */
  readonly file: string;
}

export interface OwnedFiles {
  /** The name of the list. */
  readonly list: string;
  /** The files on the list, and the files and folders beside them. */
  readonly entries: readonly ClassEntry[];
  /** The owners of the code and of the archives. */
  readonly owners: ReadonlyMap<ClassEntry, FileOwner>;
  /** The owners of the loose files that a newer version has replaced. */
  readonly repeaters: readonly Person[];
}

export const STUD_IP = 'archive_filelist.csv';

/** The maximum number of CSV files to try. */
const LISTS_MAX = 5;

/**
 * Looks for an owner list among the entries of a level, and returns the files with their owners; `null` if there is no
 * such list. A student can upload a CSV file too, so a list must name the owners of most submissions. Only Stud.IP's
 * list at the top of an export needs just one.
 *
 * @param place - `isPlain` is false for a student's project, and if a platform has named the entries.
 * @throws ClassError if the list of Stud.IP cannot be read.
 */
export async function ownedFilesIn(
  level: readonly ClassEntry[],
  place: { readonly isPlain: boolean; readonly isTop: boolean },
): Promise<OwnedFiles | null> {
  const lists = level.filter(({ name, isFolder }) => !isFolder && /^[^.].*\.csv$/i.test(name));
  const ofStudIp = lists.filter(({ name }) => place.isTop && name === STUD_IP);
  const isStudIp = ofStudIp.length > 0;
  const triesOtherLists = !isStudIp && place.isPlain;
  const candidates = triesOtherLists ? lists.slice(0, LISTS_MAX) : ofStudIp;
  for (const list of candidates) {
    const listed = await peopleByPath(list).catch((error: unknown) => {
      if (error instanceof ClassError && isStudIp) {
        // Replaces the advice, which follows the semicolon.
        const [cause] = error.message.split('; ');
        throw new ClassError(`${cause}; correct ${STUD_IP}, or remove it from the export`);
      }
      if (error instanceof ClassError || error instanceof UnreadableError) return null;
      throw error;
    });
    if (listed === null) continue;
    const paths = await expandFolders(level, foldersOf([...listed.keys()]));
    const work = [...paths].filter(([, { name, isFolder }]) => isFolder || isWork(name));
    const owned = work.flatMap(([path, entry]) => {
      const owner = listed.get(path);
      return owner === undefined ? [] : [[entry, owner, isStudIp ? entry.name : path] as const];
    });
    const ownsEnough = isStudIp ? owned.length > 0 : owned.length > work.length / 2;
    if (!ownsEnough) continue;
    const owners = withWholeAttempts(owned);
    const hasOwner = new Set(owned.map(([entry]) => entry));
    const entries = [...paths].flatMap(([path, entry]) => {
      if (owners.has(entry)) return entry;
      // Drops the list and the replaced versions. A file without an owner is named by its path, which is unique.
      return entry === list || hasOwner.has(entry) ? [] : { ...entry, name: path };
    });
    const repeaters = owned.flatMap(([entry, { person }]) => (owners.has(entry) ? [] : person));
    return { list: list.name, entries, owners, repeaters };
  }
  return null;
}

function isWork(name: string): boolean {
  return isArchive(name) || isWorkFile(name);
}

/** Reads a CSV file, and returns the owner and the time of each path in it; `null` if no column has file names. */
async function peopleByPath(list: ClassEntry): Promise<ReadonlyMap<string, ListedPerson> | null> {
  const [file] = await list.files();
  if (file === undefined || file.size > TABLE_BYTES_MAX) return null;
  const table = readTable(await file.read(), list.name);
  const columnAt = (at: number): readonly string[] =>
    table.rows.map(({ cells }) => cells[at] ?? '');
  // The columns with file names. An email address can also end like a file.
  const columns = [...(table.rows.at(-1)?.cells.keys() ?? [])].filter((at) =>
    columnAt(at).some((cell) => isWork(cell) && !cell.includes('@')),
  );
  // Takes the column with the longest texts, because Stud.IP has both the name and the path of each file.
  const [pathColumn] = columns.sort(
    (one, other) => `${columnAt(other)}`.length - `${columnAt(one)}`.length,
  );
  if (pathColumn === undefined) return null;
  const paths = new Map(table.rows.map(({ line, cells }) => [line, cells[pathColumn] ?? '']));
  const { students } = classListOf(withoutColumns(table, columns));
  if (new Set(students.map(({ row }) => paths.get(row.line))).size < students.length) {
    throw new ClassError(`${list.name} has several rows for one file`);
  }
  const times = students.flatMap(({ submitted }) => submitted ?? []);
  // Dates with dots, such as `01.12.2026`, begin with the day.
  const order = mostMatch(times, /^\d\d?\.\d/) ? 'dmy' : folderDateOrder(times);
  const timeOf = (text: string): string => {
    const isIso = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text);
    if (isIso) return text.replace(' ', 'T');
    const withoutSeconds = text.replace(/(?<=\d:\d\d):\d\d/, '');
    return folderTime(withoutSeconds, order);
  };
  return new Map(
    students.map(({ row, person, submitted }) => [
      withPlainSlashes(`${paths.get(row.line)}`),
      { person, submitted: submitted === null ? null : timeOf(submitted) },
    ]),
  );
}

/** Returns `ada/raft.ts` for `.\ada\raft.ts` and `/ada/raft.ts`. */
function withPlainSlashes(path: string): string {
  return path.replaceAll('\\', '/').replace(/^\.?\//, '');
}

function withoutColumns({ file, rows }: CsvTable, columns: readonly number[]): CsvTable {
  const blanked = rows.map(({ line, cells }) => ({
    line,
    cells: cells.map((cell, at) => (columns.includes(at) ? '' : cell)),
  }));
  return { file, rows: blanked };
}

/** Returns all folders above these paths. The loop also visits the folders that it adds. */
function foldersOf(paths: readonly string[]): ReadonlySet<string> {
  const folders = new Set(paths.map((path) => posix.dirname(path)));
  for (const folder of folders) folders.add(posix.dirname(folder));
  return folders;
}

/** Returns the entries by their paths, with the content of these folders in place of the folders. */
async function expandFolders(
  level: readonly ClassEntry[],
  folders: ReadonlySet<string>,
  above = '',
): Promise<ReadonlyMap<string, ClassEntry>> {
  const paths = new Map<string, ClassEntry>();
  for (const entry of level.filter(({ name }) => !isIgnored(name))) {
    const path = `${above}${entry.name.normalize('NFC')}`;
    const inner = entry.isFolder && folders.has(path) ? await entry.open().catch(() => null) : null;
    if (inner === null) {
      paths.set(path, entry);
      continue;
    }
    const below = await expandFolders(inner.entries, folders, `${path}/`);
    for (const [innerPath, innerEntry] of below) paths.set(innerPath, innerEntry);
  }
  return paths;
}

type OwnedEntry = readonly [entry: ClassEntry, owner: ListedPerson, path: string];

/** Returns a path without the folders that all of the paths begin with. */
function withoutCommonFolder(path: string, paths: readonly string[]): string {
  let folder = posix.dirname(path);
  while (folder !== '.' && !paths.every((one) => one.startsWith(`${folder}/`))) {
    folder = posix.dirname(folder);
  }
  return folder === '.' ? path : path.slice(folder.length + 1);
}

/**
 * Returns the owner of each file that counts, with times that group the files into attempts.
 *
 * Each archive is an attempt, and keeps its time. A student's loose files form one attempt together: only the newest
 * version of each stays, and all get the time of the last upload.
 */
function withWholeAttempts(owned: readonly OwnedEntry[]): ReadonlyMap<ClassEntry, FileOwner> {
  // The paths of each student's loose files.
  const loosePaths = new Map<string, string[]>();
  for (const [, { person }, path] of owned.filter(([{ name }]) => !isArchive(name))) {
    const key = JSON.stringify(person);
    loosePaths.set(key, [...(loosePaths.get(key) ?? []), path]);
  }
  // Goes through the uploads from the oldest to the newest.
  const files = new Map<string, readonly [ClassEntry, FileOwner]>();
  const lastTimes = new Map<string, string | null>();
  const timeOf = ([, { submitted }]: OwnedEntry): string => submitted ?? '';
  const sorted = [...owned].sort((one, other) => timeOf(one).localeCompare(timeOf(other), 'en'));
  for (const [at, [entry, { person, submitted }, path]] of sorted.entries()) {
    const key = JSON.stringify(person);
    const siblings = isArchive(path) ? [] : (loosePaths.get(key) ?? []);
    // Stud.IP numbers a name that is taken, as in `raft[1].ts`.
    const file = withoutCommonFolder(path, siblings).replace(/\[\d+\](?=\.)/, '');
    // Each archive has its own key. A loose file shares one with its older versions, and so replaces them.
    files.set(isArchive(file) ? `${at}` : `${key}${file}`, [entry, { person, submitted, file }]);
    if (!isArchive(file)) lastTimes.set(key, submitted);
  }
  return new Map(
    [...files.values()].map(([entry, owner]) => {
      const last = isArchive(owner.file) ? null : lastTimes.get(JSON.stringify(owner.person));
      return [entry, { ...owner, submitted: last ?? owner.submitted }];
    }),
  );
}
