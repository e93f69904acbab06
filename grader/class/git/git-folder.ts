/**
 * Reads the files of a `.git` folder, which is untrusted. It follows no link, and reads no file above a limit.
 *
 * The files in this folder read Git's formats, and never start Git. So no hook, filter, submodule or setting of a
 * repository has any effect. Only a reader (a sandboxed process) may use them.
 */
import { closeSync, lstatSync, openSync, readdirSync, readSync, type Stats } from 'node:fs';
import { join, posix } from 'node:path';

/** The error for a repository that lacks an object, or whose files Git would not have written. */
export class DamagedRepository extends Error {}

/** The maximum size of an object, and of a file that is read whole, in bytes. GitHub refuses larger files too. */
export const OBJECT_MAX = 100 * 1024 * 1024;

export class GitFolder {
  readonly #root: string;
  readonly #stats = new Map<string, Stats | undefined>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Returns the names in a folder; none if it does not exist. */
  list(path: string): readonly string[] {
    return this.#stat(path)?.isDirectory() ? readdirSync(join(this.#root, path)).sort() : [];
  }

  /** Returns the content of a file; `null` if it does not exist. */
  read(path: string): Buffer | null {
    if ((this.#stat(path)?.size ?? 0) > OBJECT_MAX)
      throw new DamagedRepository(`${path} is too large`);
    return this.readPart(path, 0, OBJECT_MAX);
  }

  /** Returns at most `length` bytes of a file; `null` if it does not exist. */
  readPart(path: string, start: number, length: number): Buffer | null {
    const stats = this.#stat(path);
    if (!stats?.isFile()) return null;
    const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(length, stats.size - start)));
    const file = openSync(join(this.#root, path), 'r');
    try {
      return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, start));
    } finally {
      closeSync(file);
    }
  }

  /** Returns `undefined` for a path that does not exist, or that leads through a link or out of the folder. */
  #stat(path: string): Stats | undefined {
    if (this.#stats.has(path)) return this.#stats.get(path);
    const parent = posix.dirname(path);
    const isPlain = !/(^|\/)\.|^\/|[\\:\0]/.test(path) && path.length < 250;
    const isReachable = isPlain && (parent === '.' || this.#stat(parent)?.isDirectory());
    const stats = isReachable
      ? lstatSync(join(this.#root, path), { throwIfNoEntry: false })
      : undefined;
    this.#stats.set(path, stats);
    return stats;
  }
}
