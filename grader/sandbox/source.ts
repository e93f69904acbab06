/**
 * Reads the files of a submission, and refuses those that could crash the compiler or the grader.
 *
 * Some commands, such as `raft-lab lab`, read a submission outside the sandbox. A file of gigabytes, an endless pipe or
 * a thousand nested brackets must not hang or crash them.
 */
import { open, stat } from 'node:fs/promises';

/** The maximum size of a source file, in bytes. The whole reference is smaller. */
export const FILE_MAX = 128 * 1024;
/** The maximum depth of nested brackets. Nobody writes deeper ones by hand. */
const NESTING_MAX = 200;

/** The text of a file, or the problem in a sentence for the student. */
export type SourceFile =
  | { readonly text: string; readonly problem?: never }
  | { readonly text?: never; readonly problem: string };

export async function readSource(path: string): Promise<SourceFile> {
  const found = await stat(path);
  if (!found.isFile()) return { problem: 'this is not a regular file. Submit text files only.' };
  if (found.size > FILE_MAX) return { problem: tooLarge(found.size) };
  const text = decoded(await startOf(path));
  if (text === null) return { problem: 'this is not text in UTF-8. Save the file as UTF-8.' };
  return nesting(text) > NESTING_MAX
    ? { problem: `there are more than ${NESTING_MAX} nested brackets. Split the code.` }
    : { text };
}

/** Reads at most `FILE_MAX` bytes, because some special files report no size and never end. */
async function startOf(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(FILE_MAX), 0, FILE_MAX, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

function tooLarge(size: number): string {
  const [is, may] = [size, FILE_MAX].map((bytes) =>
    Math.ceil(bytes / 1024).toLocaleString('en-US'),
  );
  return `the file has ${is} KB, but only ${may} KB are allowed. Split it, or remove everything that your Raft does not need.`;
}

function decoded(bytes: Buffer): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Returns the depth of nested brackets. Brackets in strings and comments count too. */
function nesting(text: string): number {
  let depth = 0;
  let deepest = 0;
  for (const bracket of text.matchAll(/[([{}\])]/g)) {
    depth += '([{'.includes(bracket[0]) ? 1 : -1;
    deepest = Math.max(deepest, depth);
  }
  return deepest;
}
