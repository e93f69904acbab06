/** Reads the files of the kit that go into a handout. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { FileMap } from '../../output/folder.ts';
import { ROOT } from '../../sandbox/root.ts';
import { filesOf } from './files.ts';

/** Reads a text with LF line ends, even if the kit was copied with CRLF. Scripts cannot start with CRLF. */
export async function kitText(path: string): Promise<string> {
  return (await readFile(join(ROOT, path), 'utf8')).replaceAll('\r\n', '\n');
}

/** The path in a handout of each file that has moved in the kit. It is the old path, which users' scripts read. */
const PLACES: Readonly<Record<string, string>> = {
  'grader/run/report/results.schema.json': 'grader/report/results.schema.json',
};

export async function kitFiles(paths: readonly string[]): Promise<FileMap> {
  const files = new Map<string, string | Uint8Array>();
  for (const path of paths) {
    const isBinary = path.endsWith('.png');
    const content = isBinary ? await readFile(join(ROOT, path)) : await kitText(path);
    files.set(PLACES[path] ?? path, content);
  }
  return files;
}

/** The folder of the Go skeleton in the kit. */
export const GO_FOLDER = 'skeleton/go/';

/** The sources of a Go module. The name of its folder ends in `/`. */
export async function kitGoModule(folder: string): Promise<FileMap> {
  const names = await filesOf(join(ROOT, folder));
  const sources = names.filter((name) => /\.go$|^go\.(mod|sum)$/.test(name));
  return kitFiles(sources.map((name) => folder + name));
}

/** The skeleton with the contract, the module of lab 2S, and the service of lab 3. */
export async function kitSkeleton(): Promise<FileMap> {
  const names = await filesOf(join(ROOT, 'skeleton'));
  const sources = names.filter((name) => /\.(ts|tla)$/.test(name) && !name.includes('.test'));
  return kitFiles(sources.map((name) => `skeleton/${name}`));
}
