/** Recognizes the files of a submission that are code, and errors that no submission can cause. */
import { extname } from 'node:path';

const TEXTS = new Set(['.ts', '.mts', '.js', '.mjs']);

/** True if a grade can depend on the file. */
export function isCode(name: string): boolean {
  return isText(name) || extname(name) === '.json';
}

/**
 * Returns `log.ts` for `log (1).ts`, `log.ts.txt` and `log.txt`. Browsers, platforms and students rename files in this
 * way.
 */
export function originalName(path: string): string {
  return path.replace(/(\.ts)?\.txt$/i, '.ts').replace(/ ?\(\d+\)(?=\.\w+$)/, '');
}

/** True if the file must be text. */
export function isText(name: string): boolean {
  return TEXTS.has(extname(name));
}

const MACHINE = new Set(['ENOSPC', 'EDQUOT', 'EROFS', 'EMFILE', 'ENFILE', 'ENOMEM', 'EIO']);

/** True for system errors, such as a full disk. They are never the fault of a submission. */
export function isMachineFault(error: Error): boolean {
  return 'code' in error && typeof error.code === 'string' && MACHINE.has(error.code);
}
