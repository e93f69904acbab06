import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildPrograms } from '../grade/build.ts';
import { folderOf } from './samples.test-helper.ts';

export const programs = await buildPrograms();

/** Something that only the grader may read. */
export const SECRET = 'https://professor:password@host';

/** Doubles a text 24 times. Compiled, it has 268 million characters. */
const BOMB = `export enum E { a0 = "${'x'.repeat(16)}", ${Array.from(
  { length: 24 },
  (_, at) => `a${at + 1} = a${at} + a${at}`,
).join()} }`;

/**
 * Files that are added to the reference. A path in quotes is enough to have a file handed in. A text after `+` is added to a
 * file.
 */
export const HOSTILE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'bomb-beside': { 'notes.ts': BOMB, 'raft.ts': '+// "./notes.ts"' },
  'bomb-imported': { 'notes.ts': BOMB, 'raft.ts': "+export { E } from './notes.ts';" },
  'slow-to-parse': {
    'notes.ts': `const a = 1; export const x = ${'a<'.repeat(60_000)}a;`,
    'raft.ts': "+export { x } from './notes.ts';",
  },
  'many-names': {
    'notes.ts': `export const names = "${Array.from({ length: 9_000 }, (_, at) => `$$ticks${at}`).join('')}";`,
    'raft.ts': "+export { names } from './notes.ts';",
  },
  'reads-a-secret': { 'raft.ts': '+//# sourceMappingURL=../../secret.txt' },
  'quotes-a-secret': { 'raft.ts': "+import secret from '../../secret.txt'; secret;" },
};

export function handIn(folder: string, files: Readonly<Record<string, string>>): void {
  cpSync(folderOf('reference'), folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    const before = text.startsWith('+') ? `${readFileSync(path, 'utf8')}\n` : '';
    writeFileSync(path, `${before}${text.replace(/^\+/, '')}\n`);
  }
}
