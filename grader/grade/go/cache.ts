/**
 * Checks Go's build cache. Go itself compares only the size of a cached package, and reads only the parts that a
 * program uses. So a test Raft can build although a package is damaged.
 */
import { createHash } from 'node:crypto';
import { access, constants, mkdir, readFile } from 'node:fs/promises';
import { InstallationError } from '../../run/installation-error.ts';
import { MachineError } from '../sandbox/limits/machine-fault.ts';

/** @throws {@link InstallationError} if the cache cannot be written. bubblewrap needs it to exist. */
export async function makeCache(cache: string): Promise<void> {
  await mkdir(cache, { recursive: true })
    .then(() => access(cache, constants.W_OK))
    .catch(({ code }: NodeJS.ErrnoException) => {
      throw new InstallationError(
        `Go cannot write its build cache ${cache} (${code}). Set GOCACHE to a folder that you can write.`,
      );
    });
}

/**
 * @param list - The paths of cached packages, one in a line. Go names each file by its SHA-256.
 * @throws {@link MachineError} if one of them is damaged.
 */
export async function checkPackages(list: string): Promise<void> {
  for (const [path, hash] of list.matchAll(/^.*[/\\]([\da-f]{64})-d$/gm)) {
    const content = await readFile(path);
    if (createHash('sha256').update(content).digest('hex') === hash) continue;
    throw new MachineError(
      `Go's build cache has a damaged file, ${path}. Run \`go clean -cache\`.`,
    );
  }
}
