/** Writes many small files, so that they survive a power failure. */
import fs from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

/** Files that are flushed together share one wait for the disk. Many more would use up the limit on open files. */
const AT_ONCE = 16;

/**
 * Writes files by their paths in a folder. It never blocks, because a grading must watch its workers meanwhile. If it
 * throws, no write is still under way.
 */
export async function writeAllDurably(
  folder: string,
  files: ReadonlyMap<string, string | Buffer>,
): Promise<void> {
  const waiting = [...files].map(([name, content]) => ({ path: join(folder, name), content }));
  for (const parent of new Set([folder, ...waiting.map(({ path }) => dirname(path))])) {
    await mkdir(parent, { recursive: true });
  }
  // For small files, the function of `node:fs/promises` takes twice the processor time.
  const writeFile = promisify(fs.writeFile);
  while (waiting.length > 0) {
    const writes = waiting
      .splice(0, AT_ONCE)
      .map(({ path, content }) => writeFile(path, content, { flush: true }));
    await Promise.allSettled(writes);
    await Promise.all(writes);
  }
}
