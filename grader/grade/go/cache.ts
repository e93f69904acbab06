/**
 * Checks Go's build cache. Go itself compares only the size of a cached package, and reads only the parts that a
 * program uses. So a test Raft can build although a package is damaged.
 */
import { createHash } from 'node:crypto';
import { access, constants, mkdir, readFile } from 'node:fs/promises';
import { InstallationError } from '../../run/installation-error.ts';
import { MachineError } from '../../sandbox/launch/machine-fault.ts';

/**
 * Creates the folder of the cache, because bubblewrap can only share a folder that exists.
 *
 * @throws {@link InstallationError} if the cache cannot be written.
 */
export async function makeCache(cache: string): Promise<void> {
  await mkdir(cache, { recursive: true })
    .then(() => access(cache, constants.W_OK))
    .catch(({ code }: NodeJS.ErrnoException) => {
      throw new InstallationError(
        `Go cannot write its build cache ${cache} (${code}). Set GOCACHE to a folder that you can write.`,
      );
    });
}

/** The files of compiled packages, by their import paths. */
export type CachedPackages = ReadonlyMap<string, string>;

/** Matches a line such as `packagefile fmt=/cache/3f/<SHA-256>-d`. The groups are the import path and the file. */
const CACHED_PACKAGE = /^packagefile ([^=\s]+)=(.*[/\\][\da-f]{64}-d)$/gm;

/**
 * Checks each cached package that a build uses, and returns them. The name of such a file is the SHA-256 of its
 * content.
 *
 * @param commands - The output of `go build -n`, which has a line `packagefile <import path>=<file>` for each package.
 * @throws {@link MachineError} if one of them is damaged.
 */
export async function checkPackages(commands: string): Promise<CachedPackages> {
  const lines = commands.matchAll(CACHED_PACKAGE);
  const packages = new Map(Array.from(lines, ([, name = '', path = '']) => [name, path]));
  for (const path of packages.values()) {
    const content = await readFile(path);
    const hash = createHash('sha256').update(content).digest('hex');
    if (path.endsWith(`${hash}-d`)) continue;
    throw new MachineError(
      `Go's build cache has a damaged file, ${path}. Run \`go clean -cache\`.`,
    );
  }
  return packages;
}
