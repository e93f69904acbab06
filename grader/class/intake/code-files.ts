/** Recognizes the files of a submission that are code, and errors that no submission can cause. */

import { isUtf8 } from 'node:buffer';
import { extname, posix } from 'node:path';
import { LAB_KINDS } from '../../run/lab-kinds.ts';
import { formsOf } from '../../run/languages.ts';
import { decodeSource } from '../../sandbox/files/saved-files.ts';
import { isDenial } from '../../sandbox/launch/machine-fault.ts';

const TEXTS = new Set(['.ts', '.mts', '.js', '.mjs']);

export const GO_FILE = 'raft.go';
export const WASM_FILE = 'raft.wasm';

/** The files of all kinds of lab, in all languages. */
export const MAIN_PATHS: readonly string[] = LAB_KINDS.flatMap(({ file }) => formsOf(file)).map(
  ({ file }) => file,
);

/** The names of the files that mark a folder as a student's work. */
export const MAIN_FILES: readonly string[] = MAIN_PATHS.map((path) => posix.basename(path));

/** True for a TLA+ module, also for `Specify.tla.txt`. */
export function isModule(name: string): boolean {
  return /\.tla(\.txt)?$/i.test(name);
}

/** True if the grade of a Raft in TypeScript can depend on the file. */
export function isCode(name: string): boolean {
  return isText(name) || extname(name) === '.json';
}

/** True for TypeScript and JavaScript, which must be text. */
export function isText(name: string): boolean {
  return TEXTS.has(extname(name));
}

export function isGo(name: string): boolean {
  return extname(name) === '.go';
}

/** True for a unit test or its helper. */
export function isTest(name: string): boolean {
  return name.includes('.test') || name.endsWith('_test.go');
}

/** True if a student can hand in the file by itself. */
export function isWorkFile(name: string): boolean {
  return isText(name) || isGo(name) || isModule(name) || extname(name) === '.wasm';
}

/** After `log-7.ts`, Canvas adds a UUID instead of a number. Such a file is newer than all numbered ones. */
const RANDOM_VERSION = /-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}(?=\.)/;

/** Matches `raft-1.zip` or `raft-2.tar.gz`. The groups are the start, the number and the ending. */
const NUMBERED_VERSION = /^(.+?)-(\d+)(\.\w+(?:\.\w+)?)$/;

/** Separates the name of a file from its version. Canvas calls the file of a second attempt `raft-1.zip`. */
export function versionOf(file: string): { readonly name: string; readonly version: number } {
  if (RANDOM_VERSION.test(file)) {
    return { name: file.replace(RANDOM_VERSION, ''), version: Number.MAX_SAFE_INTEGER };
  }
  const [, start = '', version = '0', ending = ''] = NUMBERED_VERSION.exec(file) ?? [];
  return start === ''
    ? { name: file, version: 0 }
    : { name: `${start}${ending}`, version: Number(version) };
}

/** Converts a source file to UTF-8, as {@link decodeSource} reads it. Returns `null` if the content is not text. */
export function asUtf8(content: Buffer): Buffer | null {
  if (isUtf8(content)) return content;
  const text = decodeSource(content);
  return text === null ? null : Buffer.from(text);
}

/** True for system errors, such as a full disk. They are never the fault of a submission. */
export function isMachineFault(error: Error): boolean {
  return ('code' in error && error.code === 'EROFS') || isDenial(error);
}
