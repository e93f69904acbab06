/**
 * The files that somebody handed in, in a folder or an archive. The content of a file is read only when it is needed.
 */
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import { isInside } from '../../sandbox/files/paths.ts';
import { refuseDeniedFile } from '../../sandbox/launch/machine-fault.ts';
import { shownName, UnreadableError } from './unreadable.ts';

export interface HandedInFile {
  /** The path in the submission, with `/` between its parts. */
  readonly path: string;
  /** In bytes. */
  readonly size: number;
  /** The path on the disk; absent for a file in an archive. */
  readonly place?: string;
  /** Set if a zip has the path in an unknown encoding, so that its letters outside ASCII may be wrong. */
  readonly isPathGuessed?: true;
  /** @throws UnreadableError for a link that leads out of the submission, and for an encrypted file. */
  read(): Promise<Buffer>;
}

/** The maximum number of files and folders in a submission. */
export const FILES_MAX = 20_000;
/** The maximum number of segments in a path. Nobody nests folders this deeply by hand. */
const PARTS_MAX = 20;
/** The maximum length of a path, in characters. */
const PATH_MAX = 500;

/**
 * Leaves out the files that systems and tools add.
 *
 * @throws UnreadableError if there are too many files and folders, or if a path is too long or leads out of the
 * submission.
 */
export function checkedFiles(files: Iterable<HandedInFile>): readonly HandedInFile[] {
  const kept: HandedInFile[] = [];
  const folders = new Set<string>();
  for (const file of files) {
    const parts = file.path.split('/');
    // An absolute path begins with `/`, or with a drive such as `C:`.
    const isAbsolute = /^(\/|[a-z]:)/i.test(file.path);
    if (parts.includes('..') || isAbsolute) {
      const text = `the archive contains a file outside its folder: ${shownName(file.path)}`;
      throw new UnreadableError('a path out of the archive', text, null, 'forbidden');
    }
    if (parts.some(isIgnored)) continue;
    if (parts.length > PARTS_MAX || file.path.length > PATH_MAX) {
      const text = `a path has more than ${PARTS_MAX} parts or ${PATH_MAX} characters`;
      throw new UnreadableError('a path that is too long', `${text}. Hand in only your Raft.`);
    }
    kept.push(file);
    for (let at = 1; at < parts.length; at += 1) folders.add(parts.slice(0, at).join('/'));
    if (kept.length + folders.size > FILES_MAX) throw tooManyFiles();
  }
  return kept;
}

export function tooManyFiles(): UnreadableError {
  const text = `the submission has more than ${FILES_MAX} files and folders`;
  return new UnreadableError('too many files', `${text}. Hand in only your Raft.`);
}

/**
 * Lists a folder, sorted by name. Links are followed if they lead to files of the submission.
 *
 * @throws UnreadableError as {@link checkedFiles} does. A folder counts once for each link that leads to it.
 */
export async function filesInFolder(root: string): Promise<readonly HandedInFile[]> {
  const files: HandedInFile[] = [];
  const real = await realpath(root);
  let visited = 0;
  /** @param above - The folders that contain this one. Following a link to one would loop forever. */
  const visit = async (folder: string, path: string, above: readonly string[]): Promise<void> => {
    const all = await readdir(folder);
    const names = all.filter((name) => !isIgnored(name));
    visited += all.length;
    if (visited > FILES_MAX) throw tooManyFiles();
    for (const name of names.sort()) {
      const inner = `${path}${name}`;
      const place = await realpath(join(folder, name)).catch(refuseDeniedFile);
      if (place === undefined) files.push(refused(inner, 'is a broken link'));
      else if (!isInside(real, place) || relative(real, place).split(sep).some(isIgnored)) {
        files.push(refused(inner, 'is a link to a file outside its folder', 'forbidden'));
      } else {
        const found = await stat(place);
        if (found.isFile()) {
          files.push({ path: inner, size: found.size, place, read: () => readFile(place) });
        } else if (found.isDirectory() && !above.includes(place)) {
          await visit(place, `${inner}/`, [...above, place]);
        }
      }
    }
  };
  await visit(real, '', [real]);
  return checkedFiles(files);
}

/** Returns a file that cannot be read, such as a link. The submission fails only if its Raft needs the file. */
export function refused(
  path: string,
  what: string,
  verdict: 'crashed' | 'forbidden' = 'crashed',
): HandedInFile {
  const read = async (): Promise<never> => {
    const text = `${shownName(path)} ${what}. Hand in the file itself.`;
    throw new UnreadableError('a link or a device', text, null, verdict);
  };
  return { path, size: 0, read };
}

/** OpenOlat puts the instructor's files into this folder of each student. */
export const OLAT_TASK = '1_task';

/** Leaves out the task of OpenOlat. A skeleton that the instructor has changed would be a second Raft. */
export function withoutTask(files: readonly HandedInFile[]): readonly HandedInFile[] {
  const isOlat = files.some(({ path }) => path.startsWith('2_submissions/'));
  return isOlat ? files.filter(({ path }) => !path.startsWith(`${OLAT_TASK}/`)) : files;
}
