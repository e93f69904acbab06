/** Lists the files of a commit as if they had been handed in, by the rules of `filesInFolder`. */
import { posix } from 'node:path';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import {
  checkedFiles,
  FILES_MAX,
  type HandedInFile,
  refused,
  tooManyFiles,
} from '../intake/handed-in.ts';
import { shownName, UnreadableError } from '../intake/unreadable.ts';
import { Cursor } from './bytes.ts';
import { DamagedRepository, OBJECT_MAX } from './git-folder.ts';
import type { ObjectStore } from './objects.ts';

const FOLDER_MODE = '40000';
const LINK_MODE = '120000';
/** A submodule is the id of a commit in another repository. It has no files here. */
const SUBMODULE_MODE = '160000';

/** The longest path that a link can have on Linux. */
const TARGET_MAX = 4096;

interface TreeEntry {
  readonly mode: string;
  readonly name: string;
  readonly id: string;
}

/** @throws UnreadableError as `checkedFiles` does. */
export function filesInTree(objects: ObjectStore, root: string): readonly HandedInFile[] {
  const files: HandedInFile[] = [];
  const links: { readonly path: string; readonly id: string }[] = [];
  const folders = [{ path: '', id: root }];
  let visited = 0;
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    for (const { mode, name, id } of entriesOf(objects, folder.id)) {
      // A tree can have one folder many times, so a few objects can describe billions of files.
      visited += 1;
      if (visited > FILES_MAX) throw tooManyFiles();
      if (isIgnored(name) || mode === SUBMODULE_MODE) continue;
      const path = `${folder.path}${name}`;
      if (mode === FOLDER_MODE) folders.push({ path: `${path}/`, id });
      else if (mode === LINK_MODE) links.push({ path, id });
      else files.push(fileOf(objects, path, id));
    }
  }
  const all = [...files];
  for (const { path, id } of links) {
    all.push(...linkedFiles(path, `${objects.read(id).content.subarray(0, TARGET_MAX)}`, files));
    if (all.length > FILES_MAX) throw tooManyFiles();
  }
  return checkedFiles(all).toSorted(inOrderOfFolders);
}

function* entriesOf(objects: ObjectStore, tree: string): Generator<TreeEntry> {
  const { type, content } = objects.read(tree);
  if (type !== 'tree') throw new DamagedRepository(`the object ${tree} is no tree`);
  const cursor = new Cursor(content);
  while (!cursor.isAtEnd) {
    // Some tools write the mode of a folder as `040000`.
    const mode = `${cursor.takeUntil(' ')}`.replace(/^0/, '');
    const name = `${cursor.takeUntil('\0')}`;
    if (name === '' || name.includes('/')) throw new DamagedRepository('a name is not valid');
    yield { mode, name, id: cursor.take(tree.length / 2).toString('hex') };
  }
}

function fileOf(objects: ObjectStore, path: string, id: string): HandedInFile {
  // A file that the clone lacks must not look empty, because the search would then skip it.
  const size = objects.sizeOf(id) ?? 1;
  const read = async (): Promise<Buffer> => {
    if (size <= OBJECT_MAX) return objects.read(id).content;
    const text = `${shownName(path)} is too large. Hand in only your Raft.`;
    throw new UnreadableError('files that are too large', text);
  };
  return { path, size, read };
}

/** Returns the file that a link leads to, or the files of such a folder, under the path of the link. */
function linkedFiles(
  link: string,
  target: string,
  files: readonly HandedInFile[],
): readonly HandedInFile[] {
  const place = posix.join(posix.dirname(link), target).replace(/\/$/, '');
  // A link to a folder above it would contain itself.
  if (place === '.' || link.startsWith(`${place}/`)) return [];
  if (posix.isAbsolute(target) || place.split('/').some(isIgnored))
    return [refused(link, 'is a link to a file outside its folder', 'forbidden')];
  // In a checkout, `a/..` is another folder if `a` is a link.
  if (
    target
      .replace(/^(\.\.?\/)+/, '')
      .split('/')
      .slice(1)
      .includes('..')
  )
    return [refused(link, 'is a link with ".." after the name of a folder')];
  const linked = files
    .filter(({ path }) => `${path}/`.startsWith(`${place}/`))
    .map((file) => ({ ...file, path: `${link}${file.path.slice(place.length)}` }));
  return linked.length > 0 ? linked : [refused(link, 'is a broken link')];
}

/** Sorts paths as `filesInFolder` does: the files of `a/` come before `a.ts`. */
function inOrderOfFolders(one: HandedInFile, other: HandedInFile): number {
  return one.path.replaceAll('/', '\0') < other.path.replaceAll('/', '\0') ? -1 : 1;
}
