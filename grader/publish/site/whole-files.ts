/** Writes files that a server or another build sees whole or not at all. */
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { filesOf } from '../handout/files.ts';

/** Lets `write` fill an empty folder, and then moves each of its files into `out`. */
export async function addWhole(
  out: string,
  write: (folder: string) => Promise<unknown>,
): Promise<void> {
  await mkdir(out, { recursive: true });
  const folder = await mkdtemp(join(out, '.draft-'));
  try {
    await write(folder);
    for (const path of await filesOf(folder)) {
      await mkdir(dirname(join(out, path)), { recursive: true });
      await rename(join(folder, path), join(out, path));
    }
  } finally {
    await rm(folder, { recursive: true });
  }
}
