/** Recognizes the files of a submission that are code, and errors that no submission can cause. */

import { isUtf8 } from 'node:buffer';
import { extname } from 'node:path';
import { decodedText } from '../../grade/sandbox/saved-files.ts';
import { LAB_KINDS } from '../../run/lab-kinds.ts';

const TEXTS = new Set(['.ts', '.mts', '.js', '.mjs']);

/** The files that mark a folder as a student's work. */
export const MAIN_FILES: readonly string[] = LAB_KINDS.map(({ file }) => file);

/** True for a TLA+ module, also for `Specify.tla.txt`. */
export function isModule(name: string): boolean {
  return /\.tla(\.txt)?$/i.test(name);
}

/** True if the grade of a Raft can depend on the file. */
export function isCode(name: string): boolean {
  return isText(name) || extname(name) === '.json';
}

/** True if the file must be text. */
export function isText(name: string): boolean {
  return TEXTS.has(extname(name));
}

/**
 * Converts a text from the encodings in which Windows saves files: UTF-16 with a byte order mark, and Windows-1252.
 *
 * @returns `null` if the content is not text.
 */
export function asUtf8(content: Buffer): Buffer | null {
  if (isUtf8(content)) return content;
  const text = decodedText(content);
  return text === null ? null : Buffer.from(text);
}

const MACHINE = new Set(['ENOSPC', 'EDQUOT', 'EROFS', 'EMFILE', 'ENFILE', 'ENOMEM', 'EIO']);

/** True for system errors, such as a full disk. They are never the fault of a submission. */
export function isMachineFault(error: Error): boolean {
  return 'code' in error && typeof error.code === 'string' && MACHINE.has(error.code);
}
