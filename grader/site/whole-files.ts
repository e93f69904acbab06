/** Writes files that a server or another build sees whole or not at all. */
import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { filesOf } from '../handout/files.ts';

export async function writeWhole(file: string, content: string | Uint8Array): Promise<void> {
  const draft = `${file}.${randomUUID()}`;
  await mkdir(dirname(file), { recursive: true });
  await writeFile(draft, content);
  await rename(draft, file);
}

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
