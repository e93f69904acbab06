/**
 * The hash that version 0.1.0 stored for a submission. It covers every code file, even those that the Raft does not
 * import. A regrade needs it to recognize an unchanged submission whose record has `coversAllFiles`.
 */
import { createHash } from 'node:crypto';
import { filesInArchive, isArchive } from '../intake/archives.ts';
import { isCode } from '../intake/code-files.ts';
import type { HandedInFile } from '../intake/handed-in.ts';
import { UnreadableError } from '../intake/unreadable.ts';

/** Version 0.1.0 refused a submission with more code, in bytes. */
const BYTES_MAX = 4_000_000;

/** @returns `null` if version 0.1.0 could not have graded these files. */
export function hashAllFiles(handedIn: readonly HandedInFile[]): Promise<string | null> {
  return hashCode(handedIn).catch((error: unknown) => {
    if (error instanceof UnreadableError) return null;
    throw error;
  });
}

async function hashCode(handedIn: readonly HandedInFile[]): Promise<string | null> {
  const [only, ...others] = handedIn;
  const isPacked = only !== undefined && others.length === 0 && isArchive(only.path);
  const files = isPacked ? unwrapped(codeIn(await filesInArchive(only))) : codeIn(handedIn);
  if (files.reduce((sum, { size }) => sum + size, 0) > BYTES_MAX) return null;
  const hash = createHash('sha256');
  for (const file of files.toSorted((one, other) => (rankOf(one) < rankOf(other) ? -1 : 1))) {
    const content = await file.read();
    hash.update(`${file.path}\0${content.length}\0`).update(content);
  }
  return hash.digest('hex');
}

function codeIn(files: readonly HandedInFile[]): readonly HandedInFile[] {
  return files.filter(({ path }) => isCode(path));
}

/** Removes the folders that contain all files. */
function unwrapped(files: readonly HandedInFile[]): readonly HandedInFile[] {
  const top = `${files[0]?.path.split('/')[0]}/`;
  if (files.length === 0 || !files.every(({ path }) => path.startsWith(top))) return files;
  return unwrapped(files.map((file) => ({ ...file, path: file.path.slice(top.length) })));
}

/** Orders files breadth first: by depth, and then by the parts of their paths. */
function rankOf({ path }: HandedInFile): string {
  const parts = path.split('/');
  return [`${parts.length}`.padStart(3, '0'), ...parts].join('\0');
}
