/**
 * The package files of a folder that students or platforms get.
 *
 * The lock file copies its entries from the kit's lock file. So everybody gets the tested versions, and making the
 * folder needs no network.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A package in a lock file of npm, version 3. */
interface LockedPackage {
  readonly version?: string;
  readonly dev?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

interface LockFile {
  readonly lockfileVersion: number;
  readonly packages: Readonly<Record<string, LockedPackage>>;
}

interface PackageFile {
  readonly version: string;
  readonly license: string;
  readonly engines: Readonly<Record<string, string>>;
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

/** The root of the kit. */
export const KIT = fileURLToPath(new URL('../../', import.meta.url)).replace(/[\\/]$/, '');
/** The folder with the built grader. It is an npm workspace, so `npm ci` links its command `raft-lab`. */
export const ENGINE = 'grader/engine';
const SCRIPTS = ['lab', 'grade'];

/**
 * Returns package.json, the lock file, and the package of the command, by their paths.
 *
 * @param names - The packages to install. Each must be a dependency of the kit.
 */
export async function packageFiles(
  name: string,
  names: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const kit: PackageFile = JSON.parse(await kitText('package.json'));
  const lock: LockFile = JSON.parse(await kitText('package-lock.json'));
  const command = await kitText('grader/cli/package.json');
  const all = { ...kit.dependencies, ...kit.devDependencies };
  const { version, license, engines } = kit;
  const dependencies = Object.fromEntries(names.map((one) => [one, all[one] ?? '']));
  const root = { name, version, license, workspaces: [ENGINE], dependencies, engines };
  const scripts = SCRIPTS.map((script) => [script, `node ${ENGINE}/raft-lab.mjs ${script}`]);
  const packages = {
    '': root,
    [ENGINE]: lock.packages['grader/cli'],
    ...Object.fromEntries(lockedPackages(lock, names)),
    'node_modules/raft-lab': { resolved: ENGINE, link: true },
  };
  const { lockfileVersion } = lock;
  return new Map([
    [
      'package.json',
      json({ ...root, private: true, type: 'module', scripts: Object.fromEntries(scripts) }),
    ],
    ['package-lock.json', json({ name, version, lockfileVersion, requires: true, packages })],
    [`${ENGINE}/package.json`, command],
  ]);
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** Reads a file of the kit. */
export function kitText(path: string): Promise<string> {
  return readFile(join(KIT, path), 'utf8');
}

/** Returns the lock file entries for these packages and their transitive dependencies. */
function lockedPackages(lock: LockFile, names: readonly string[]): [string, LockedPackage][] {
  const found = new Map<string, LockedPackage>();
  const waiting = names.map((name) => placeOf(lock, '', name));
  for (let place = waiting.pop(); place !== undefined; place = waiting.pop()) {
    const entry = lock.packages[place];
    if (entry === undefined || found.has(place)) continue;
    const { dev: _, ...kept } = entry;
    found.set(place, kept);
    for (const name of Object.keys({ ...entry.dependencies, ...entry.optionalDependencies })) {
      waiting.push(placeOf(lock, place, name));
    }
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Resolves a package as Node.js does: first in the `node_modules` of `from`, then in those of its parents. */
function placeOf(lock: LockFile, from: string, name: string): string {
  const place = `${from === '' ? '' : `${from}/`}node_modules/${name}`;
  if (place in lock.packages) return place;
  if (from === '') throw new Error(`package-lock.json has no ${name}. Run npm install.`);
  return placeOf(lock, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}
