/**
 * Lets `npx raft-lab` find the kit in a term's folder. The kit's messages and reports suggest such commands. Without the
 * kit, npx would ask the registry for a package of that name, which is not ours, and run it beside the grades.
 */
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { isWritable } from '../../class/term-file/place.ts';
import { writeFiles } from '../../output/folder.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { LAUNCHER } from '../places.ts';

const BIN = 'node_modules/.bin';
const MARK =
  'Starts the Raft lab kit that last worked in this folder. If it has moved, delete this file.';

/** Writes the scripts that start this kit, unless npm has installed one for the folder. */
export async function linkKit(term: string): Promise<void> {
  if (!existsSync(LAUNCHER) || !isWritable(term)) return;
  const script = join(term, BIN, 'raft-lab');
  const isFile = lstatSync(script, { throwIfNoEntry: false })?.isFile() === true;
  const old = isFile ? readFileSync(script, 'utf8') : '';
  const isInstalled = isInstalledAround(resolve(term)) || isInstalledGlobally();
  const text = `#!/bin/sh\n# ${MARK}\nexec node ${shellWord(LAUNCHER)} "$@"\n`;
  if (old === text || (isInstalled && !old.includes(MARK))) return;
  const forWindows = `@rem ${MARK}\r\n@node "${LAUNCHER.replaceAll('%', '%%')}" %*\r\n`;
  const files = [
    ['.gitignore', '*\n'],
    ['raft-lab.cmd', forWindows],
    ['raft-lab', text],
  ] as const;
  await writeFiles(join(term, BIN), new Map(files));
}

/** npx looks in the folder, and in each one above it. */
function isInstalledAround(folder: string): boolean {
  if (existsSync(join(folder, BIN, 'raft-lab'))) return true;
  return dirname(folder) !== folder && isInstalledAround(dirname(folder));
}

/** npm puts a global package beside its folder of commands, or on Windows into that folder. */
function isInstalledGlobally(): boolean {
  const places = ['../lib/node_modules/raft-lab-kit', 'node_modules/raft-lab-kit'];
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => existsSync(join(folder, 'raft-lab')))
    .some((folder) => places.some((place) => existsSync(join(folder, place))));
}
