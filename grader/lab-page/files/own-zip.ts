/**
 * The zip file that the page downloads. A comment marks it, so that loading it gives back each file without any guess.
 * The comment is gone if the student unpacks the files and zips them again.
 */
import type { SourceFiles } from '../lab-site.ts';
import { zipWork } from './download.ts';
import { partByName } from './parts.ts';

const COMMENT = 'Downloaded from the lab page.';
/** The folder of the practice files, which keeps them apart from the module that is handed in. */
export const PRACTICE_FOLDER = 'practice/';

export function ownZip(files: SourceFiles): File {
  const entries = Object.entries(files).map(([path, text]) => [
    partByName(path) === 'practice' ? PRACTICE_FOLDER + path : path,
    text,
  ]);
  // A zip file ends with the length of its comment in two bytes, and then the comment (APPNOTE.TXT 4.3.16).
  const body = zipWork(Object.fromEntries(entries)).slice(0, -2);
  const length = Uint8Array.of(COMMENT.length, 0);
  return new File([body, length, COMMENT], 'raft.zip', { type: 'application/zip' });
}

export function isOwnZip(bytes: Uint8Array): boolean {
  return new TextDecoder().decode(bytes.subarray(-COMMENT.length)) === COMMENT;
}
