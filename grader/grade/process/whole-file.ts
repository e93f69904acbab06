/** Writes a file that other processes see whole or not at all. */
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export interface WholeFileOptions {
  /** The file that gets the content first. Default: one that no other process uses. */
  readonly draft?: string;
  /** Waits until the content is on the disk. */
  readonly flush?: boolean;
}

/** Creates the file's folder if it is missing. */
export function writeWhole(
  path: string,
  content: string | Uint8Array,
  { draft = `${path}.${process.pid}`, flush = false }: WholeFileOptions = {},
): void {
  if (!existsSync(dirname(path))) mkdirSync(dirname(path), { recursive: true });
  writeFileSync(draft, content, { flush });
  renameSync(draft, path);
}
