/** Folders with files, for the tests of outputs. */
import fs from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';

/** Makes a folder with these files, and returns a function for the paths in it. */
export function folderWith(files: Readonly<Record<string, string>>): (path?: string) => string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), text);
  }
  return (path = '') => join(folder, path);
}

/** The texts of all files below a folder, also of hidden ones. */
export function textsIn(folder: string): Readonly<Record<string, string>> {
  const files = fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(
    paths.map((path) => [
      relative(folder, path).replaceAll(sep, '/'),
      fs.readFileSync(path, 'latin1'),
    ]),
  );
}

/** Until the test ends, the disk is full after the first character of this text. */
export function fillDiskAt(text: string): void {
  const write = fs.writeFileSync;
  const spy = vi.spyOn(fs, 'writeFileSync').mockImplementation((file, content, options) => {
    write(file, content === text ? text.slice(0, 1) : content, options);
    if (content === text) throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
  });
  onTestFinished(() => spy.mockRestore());
}
