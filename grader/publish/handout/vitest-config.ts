/** Decides what an update does with the `vitest.config.ts` of a students' folder. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ENGINE } from './engine.ts';

export const VITEST_FILE = 'vitest.config.ts';
const PLUGIN = `${ENGINE}/vitest-plugin.mjs`;

/** The beginning of the SHA-256 of each text that the kit has handed out. After a change, add the new one. */
const HANDED_OUT = ['94189bc2c70b', '31b05f4af879', '300575ee42e2', '6615bf85947e', 'ba9fbedeb283'];

/** The text of the file, unless it is missing, or nobody has edited it. */
export function keptConfig(out: string): string | undefined {
  const path = join(out, VITEST_FILE);
  if (!existsSync(path)) return undefined;
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  const hash = createHash('sha256').update(text).digest('hex');
  return HANDED_OUT.some((start) => hash.startsWith(start)) ? undefined : text;
}

/** Says what to change in an edited file that lacks the plugin. */
export function configNotes(out: string): readonly string[] {
  const edited = keptConfig(out);
  if (edited === undefined || edited.includes(PLUGIN)) return [];
  return [
    `Kept ${join(out, VITEST_FILE)}, because it is edited. To get the fixes of this and later versions:`,
    `  1. Add: import { raftLab } from './${PLUGIN}';`,
    '  2. Add beside `test`: plugins: [raftLab()],',
    "  3. Delete the kit's old values of setupFiles, exclude, env, server and forceRerunTriggers.",
  ];
}
