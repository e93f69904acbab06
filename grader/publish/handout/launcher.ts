/**
 * The package that gives a students' folder the command `raft-lab`. It only starts the folder's own engine.
 *
 * It is an archive, because every package manager unpacks an archive into `node_modules`. For a linked folder, npm
 * changes the mode of the command's file, which Git then reports as a change. And pnpm links no workspace of npm.
 */
import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'fflate';
import { pack } from 'tar-stream';
import { COMMAND, ENGINE } from './engine.ts';
import { jsonText } from './files.ts';

export const LAUNCHER = `${ENGINE}/raft-lab.tgz`;

const MANIFEST = { version: '1.0.0', license: 'MIT', bin: { 'raft-lab': 'raft-lab.mjs' } };

/** Looks for the engine's command in its own folder and in each parent, up to the root, and runs it. */
const PROGRAM = `#!/usr/bin/env node
import { existsSync } from 'node:fs';
let folder = new URL('.', import.meta.url);
while (!existsSync(new URL('${COMMAND}', folder)) && new URL('..', folder).href !== folder.href) {
  folder = new URL('..', folder);
}
await import(new URL('${COMMAND}', folder));
`;

/** Returns the archive, and its entry for a lock file. They are the same in every version of the kit. */
export async function launcher(): Promise<{ readonly archive: Buffer; readonly locked: object }> {
  const packing = pack();
  const mtime = new Date(0);
  const manifest = jsonText({ name: 'raft-lab', ...MANIFEST });
  packing.entry({ name: 'package/package.json', mtime }, manifest);
  packing.entry({ name: 'package/raft-lab.mjs', mtime, mode: 0o755 }, PROGRAM);
  packing.finalize();
  // Not the gzip of Node.js, whose bytes depend on its version.
  const archive = Buffer.from(gzipSync(await buffer(packing), { mtime: 0 }));
  const integrity = `sha512-${createHash('sha512').update(archive).digest('base64')}`;
  const { version, ...others } = MANIFEST;
  return { archive, locked: { version, resolved: `file:${LAUNCHER}`, integrity, ...others } };
}
