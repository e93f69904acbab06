/** Reads a folder or a zip archive into memory, and makes a zip archive. */

import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { unzipSync, type Zippable, zipSync } from 'fflate';
import { type FileMap, isProgram } from '../../output/folder.ts';
import { isSystemFile } from '../../sandbox/files/system-files.ts';

/** Reads all files of {@link filesOf}. */
export async function readFiles(folder: string): Promise<FileMap> {
  const files = new Map<string, Uint8Array>();
  for (const path of await filesOf(folder)) files.set(path, await readFile(join(folder, path)));
  return files;
}

/** The paths of all files in a folder, without installed packages and system files. */
export async function filesOf(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll(sep, '/'))
    .filter((path) => !path.startsWith('node_modules/') && !isSystemFile(path))
    .sort();
}

/** The same files in a subfolder. */
export function below(folder: string, files: FileMap): FileMap {
  return new Map([...files].map(([path, content]) => [`${folder}/${path}`, content]));
}

/** Returns a zip archive. The same files give the same bytes. */
export function zipped(files: FileMap): Uint8Array {
  const archive: Zippable = {};
  for (const [path, content] of files) {
    // In octal: `100` is a regular file, and the last three digits are its permissions.
    const mode = isProgram(content) ? 0o100755 : 0o100644;
    // System 3 is Unix, whose file mode is the upper half of the attributes.
    archive[path] = [Buffer.from(content), { os: 3, attrs: mode * 0x10000 }];
  }
  // The earliest time that a zip file supports, in any time zone.
  return zipSync(archive, { mtime: new Date(1980, 0, 1) });
}

export function unzipped(archive: Uint8Array): FileMap {
  return new Map(Object.entries(unzipSync(archive)));
}

export function jsonText(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
