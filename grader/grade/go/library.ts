/** The kit's own copy of the Go contract. It replaces a submission's copy. A built kit has it as one compressed file. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { InstallationError, REINSTALL } from '../../run/installation-error.ts';
import { listFolderSync } from '../../sandbox/files/list-folder.ts';
import { ROOT } from '../../sandbox/root.ts';

/** The name of the file, beside the built commands. */
export const GO_LIBRARY_FILE = 'go-contract.json.gz';

/**
 * Returns `go.mod` and the files of `contract/` by their paths.
 *
 * @throws {@link InstallationError} if they are missing.
 */
export function goLibrary(): Readonly<Record<string, string>> {
  try {
    const built = new URL(GO_LIBRARY_FILE, import.meta.url);
    if (existsSync(built)) return JSON.parse(gunzipSync(readFileSync(built)).toString());
    const folder = join(ROOT, 'skeleton/go');
    const names = listFolderSync(join(folder, 'contract')).filter(
      (name) => name.endsWith('.go') && !name.endsWith('_test.go'),
    );
    const paths = ['go.mod', ...names.sort().map((name) => `contract/${name}`)];
    const readText = (path: string): string =>
      readFileSync(join(folder, path), 'utf8').replaceAll('\r\n', '\n');
    return Object.fromEntries(paths.map((path) => [path, readText(path)]));
  } catch (cause) {
    throw new InstallationError(`the contract for Go cannot be read. ${REINSTALL}`, { cause });
  }
}
