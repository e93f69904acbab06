/** Import and export of the work. It needs a zip library, so it loads late. */
import { strToU8, zipSync } from 'fflate';
import type { SourceFiles } from '../lab-site.ts';

export { looseFiles, raftInZip } from './picked-files.ts';

export function zipFile(name: string, files: SourceFiles): File {
  const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)]);
  return new File([zipSync(Object.fromEntries(entries))], name, { type: 'application/zip' });
}
