/** Lists the files and folders of a class level by level, in a folder or an exported archive. */
import { lstat, readdir, readFile } from 'node:fs/promises';
import { basename, extname, join, resolve } from 'node:path';
import { ClassError } from '../class-error.ts';
import { allFilesIn, isArchive, openZip } from './archives.ts';
import { filesInFolder, type HandedInFile } from './handed-in.ts';
import { UnreadableError } from './unreadable.ts';

/** A file or folder at the top of the class. */
export interface ClassEntry {
  readonly name: string;
  readonly isFolder: boolean;
  /** The path of a folder on the disk; absent for a file, and for everything in an archive. */
  readonly path?: string;
  /** True if the name may be garbled, see `HandedInFile`. */
  readonly isNameGuessed?: boolean;
  /** Lists the files of a folder, or the file itself. */
  files(): Promise<readonly HandedInFile[]>;
  /** Lists the content of a folder or archive, as if it were the class. */
  open(): Promise<ClassEntries>;
}

export interface ClassEntries {
  readonly entries: readonly ClassEntry[];
  /** Closes the archive that contains the entries. */
  close(): void;
}

/** Returns the folder or archive that the instructor has named. */
export async function entryAt(path: string): Promise<ClassEntry> {
  const found = await lstat(path).catch((error: NodeJS.ErrnoException) => {
    throw new ClassError(`cannot read the submissions in ${path} (${error.code})`);
  });
  if (found.isFile() && !isArchive(path)) {
    throw new ClassError(`${path} is not a folder or an archive; name one with all submissions`);
  }
  return found.isFile() ? fileOnDisk(path, found.size) : folderOnDisk(resolve(path));
}

function folderOnDisk(path: string): ClassEntry {
  return {
    name: basename(path),
    isFolder: true,
    path,
    files: () => filesInFolder(path),
    open: async () => {
      const entries: ClassEntry[] = [];
      for (const name of (await readdir(path)).sort()) {
        const place = join(path, name);
        const found = await lstat(place);
        if (found.isDirectory()) entries.push(folderOnDisk(place));
        else if (found.isSymbolicLink()) entries.push(linkOnDisk(name));
        else entries.push(fileOnDisk(place, found.size));
      }
      return { entries, close: () => {} };
    },
  };
}

function fileOnDisk(path: string, size: number): ClassEntry {
  const name = basename(path);
  const file: HandedInFile = { path: name, size, place: path, read: () => readFile(path) };
  return {
    ...entryOf(name, [file]),
    open: async () => {
      // Only a zip can be read in place. Other archives are read into memory.
      if (extname(name).toLowerCase() !== '.zip') return entriesOf(await allFilesIn(file));
      const { files, close } = await openZip(path);
      return { ...entriesOf(files), close };
    },
  };
}

/** Returns an entry that cannot be read, because a link could point to somebody else's submission. */
function linkOnDisk(name: string): ClassEntry {
  const refuse = async (): Promise<never> => {
    const text = 'the submission is a link. Hand in the folder itself.';
    throw new UnreadableError('a link or a device', text, null, 'forbidden');
  };
  return { name, isFolder: true, files: refuse, open: refuse };
}

/** Groups the files of an archive by their first folder. */
function entriesOf(files: readonly HandedInFile[]): ClassEntries {
  const entries = new Map<string, HandedInFile[]>();
  for (const file of files) {
    const [name = ''] = file.path.split('/');
    const inner = entries.get(name) ?? [];
    inner.push(file);
    entries.set(name, inner);
  }
  const sorted = [...entries].sort(([one], [other]) => (one < other ? -1 : 1));
  return { entries: sorted.map(([name, inner]) => entryOf(name, inner)), close: () => {} };
}

/** Returns an entry whose files are known. */
function entryOf(name: string, files: readonly HandedInFile[]): ClassEntry {
  const [first] = files;
  // The paths in a folder are longer than its name: `ada/raft.ts` for `ada`.
  const isFolder = first?.path !== name;
  const inner = isFolder
    ? files.map((file) => ({ ...file, path: file.path.slice(name.length + 1) }))
    : files;
  const open = async (): Promise<ClassEntries> =>
    entriesOf(isFolder || first === undefined ? inner : await allFilesIn(first));
  const isNameGuessed = first?.isPathGuessed === true && /\P{ASCII}/u.test(name);
  return { name, isFolder, isNameGuessed, files: async () => inner, open };
}
