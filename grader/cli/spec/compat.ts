/**
 * A copy of the folder `spec` from before release 0.7.0 has no `Link.tla`, and one from before 0.8.0 has no `DiskLink.tla`.
 * The proof of such a copy is checked without these links.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * True if the copy is older than a link.
 *
 * @param root - The module of the link.
 * @param extensions - True if the extensions are proved too. Then the copy must have `Link.tla`.
 */
export function predatesLink(folder: string, root: string, extensions: boolean): boolean {
  const has = (file: string): boolean => existsSync(join(folder, file));
  if (root === 'DiskLink') return !has('DiskLink.tla');
  // A copy with `steps.json` is not that old, so its missing `Link.tla` is an error.
  return !extensions && !has('Link.tla') && !has('steps.json');
}
