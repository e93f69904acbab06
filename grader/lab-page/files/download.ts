/** Packs the work for a download. */
import { strToU8, zipSync } from 'fflate';
import type { SourceFiles } from '../lab-site.ts';

export function zipWork(files: SourceFiles, name = 'raft.zip'): File {
  const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)]);
  return new File([zipSync(Object.fromEntries(entries))], name, { type: 'application/zip' });
}
