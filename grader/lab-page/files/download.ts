/** Hands the work to the browser as a file. This needs no request, so it works whatever else has failed. */
import { strToU8, zipSync } from 'fflate';
import type { SourceFiles } from '../lab-site.ts';

/** The time that a browser gets to begin a download, in milliseconds. */
const DOWNLOAD_MAX = 60_000;

export function zipWork(files: SourceFiles, name = 'raft.zip'): File {
  const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)]);
  return new File([zipSync(Object.fromEntries(entries))], name, { type: 'application/zip' });
}

export function saveFile(file: File): void {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MAX);
}
