/** Finds the place that a path really means, however it is spelled. */
import { lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';

/** Follows all symbolic links in a path. Its last parts need not exist. */
export function realPlace(path: string): string {
  try {
    return realpathSync.native(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || dirname(path) === path) throw error;
  }
  const folder = realPlace(dirname(path));
  const place = join(folder, basename(path));
  if (!lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink()) return place;
  const target = readlinkSync(place);
  return realPlace(isAbsolute(target) ? target : `${folder}${sep}${target}`);
}

/** True if two paths lead to the same file or folder, also through a hard link or a second mount. */
export function isSamePlace(one: string, other: string): boolean {
  try {
    const [a, b] = [one, other].map((path) =>
      statSync(path, { bigint: true, throwIfNoEntry: false }),
    );
    // Some network disks give every file the number 0.
    if (a?.ino && b?.ino) return a.ino === b.ino && a.dev === b.dev;
    return realPlace(one) === realPlace(other);
  } catch {
    // The command itself reports a path that cannot be followed, when it uses that path.
    return false;
  }
}

/** The folders around a real path, from the nearest to the root. */
export function foldersAround(place: string): readonly string[] {
  const folder = dirname(place);
  return folder === place ? [] : [folder, ...foldersAround(folder)];
}
