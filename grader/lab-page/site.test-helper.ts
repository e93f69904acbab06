/** The skeleton and other Rafts as the lab page holds them. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { filesOf } from '../publish/handout/files.ts';
import { ROOT } from '../sandbox/root.ts';
import { filesWhere, isOfService, isTla } from './files/file-names.ts';
import type { SourceFiles } from './lab-site.ts';

/** The files of a folder, without tests, the contract and TLA+. */
export async function filesIn(folder: string, prefix = ''): Promise<SourceFiles> {
  const files: Record<string, string> = {};
  for (const path of await filesOf(folder)) {
    if (path.includes('.test') || path.startsWith('contract/') || isTla(path)) continue;
    files[prefix + path] = await readFile(join(folder, path), 'utf8');
  }
  return files;
}

const SKELETON = await filesIn(join(ROOT, 'skeleton'));

export const SITE = {
  skeleton: filesWhere(SKELETON, (path) => !isOfService(path) && !path.startsWith('go/')),
  contract: await filesIn(join(ROOT, 'skeleton/contract'), 'contract/'),
};
