/**
 * Up to release 0.4.0, the folder of a submission always had its id as its name, even if Windows refuses that name. Such a
 * folder is read where it is.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { folderNameOf } from '../folder-names.ts';

/**
 * Returns the name under which a submission is stored.
 *
 * @param parent - The folder that holds all submissions.
 */
export function storedNameOf(parent: string, id: string): string {
  const name = folderNameOf(id);
  return name !== id && existsSync(join(parent, id, 'submission.json')) ? id : name;
}
