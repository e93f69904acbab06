/** Caches the result of slow work in a file. */
import { readFile } from 'node:fs/promises';
import { writeWhole } from './whole-file.ts';

/**
 * Returns the value in a file. If the file is missing or damaged, computes the value and stores it there.
 *
 * @param file - Its path must change with everything on which the value depends.
 */
export async function cachedJson<T>(file: string, compute: () => Promise<T>): Promise<T> {
  try {
    return JSON.parse(await readFile(file, 'utf8'));
  } catch {
    const value = await compute();
    try {
      writeWhole(file, JSON.stringify(value));
    } catch {
      // The folder may be read-only. The next command then computes the value again.
    }
    return value;
  }
}
