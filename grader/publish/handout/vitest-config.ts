/** Decides what an update does with the `vitest.config.ts` of a students' folder. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ENGINE } from './engine.ts';

export const VITEST_FILE = 'vitest.config.ts';
const PLUGIN = `${ENGINE}/vitest-plugin.mjs`;

/** The beginnings of the SHA-256 of the file, as 0.4.0, 0.5.0, 0.6.0, 0.10.0 and 0.12.0 first wrote it. */
const RELEASED = ['94189bc2c70b', '31b05f4af879', '300575ee42e2', '6615bf85947e', 'ba9fbedeb283'];

/** The text of the file, unless it is missing, or is the unedited one of an earlier release. */
export function keptConfig(out: string): string | undefined {
  const path = join(out, VITEST_FILE);
  if (!existsSync(path)) return undefined;
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  const hash = createHash('sha256').update(text).digest('hex');
  return RELEASED.some((start) => hash.startsWith(start)) ? undefined : text;
}

/** Says what to change in an edited file that lacks the plugin. */
export function configNotes(out: string): readonly string[] {
  if (keptConfig(out)?.includes(PLUGIN) ?? true) return [];
  return [
    `Kept ${join(out, VITEST_FILE)}, because it is edited. To get the fixes of this and later versions:`,
    `  1. Add: import { raftLab } from './${PLUGIN}';`,
    '  2. Add beside `test`: plugins: [raftLab()],',
    "  3. Delete the kit's old values of setupFiles, exclude, env, server and forceRerunTriggers.",
  ];
}
