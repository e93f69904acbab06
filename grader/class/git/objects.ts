/** Finds the objects of a repository by their ids. Each is in a pack, or is "loose" in a compressed file of its own. */
import { Cursor, inflate, inflateStart, START_LENGTH } from './bytes.ts';
import { DamagedRepository, type GitFolder, OBJECT_MAX } from './git-folder.ts';
import { type GitObject, Pack } from './pack.ts';

/** An id with SHA-1 or with SHA-256. */
export const OBJECT_ID = /^([\da-f]{40}|[\da-f]{64})$/;

const PACKS = 'objects/pack';

export class ObjectStore {
  readonly #folder: GitFolder;
  #packs: readonly Pack[] | undefined;
  /** Most files are the same in many commits. */
  readonly #sizes = new Map<string, number>();

  constructor(folder: GitFolder) {
    this.#folder = folder;
  }

  /** @throws DamagedRepository if the repository lacks the object. */
  read(id: string): GitObject {
    const packed = this.#findPacked(id);
    if (packed !== null) return packed.pack.objectAt(packed.offset);
    const file = this.#folder.read(loosePath(id)) ?? refuseMissing(id);
    // A loose object begins with its type and size, as in `blob 12\0`.
    const bytes = inflate(file, OBJECT_MAX + START_LENGTH);
    const header = new Cursor(bytes);
    const [type = ''] = `${header.takeUntil('\0')}`.split(' ');
    return { type, content: bytes.subarray(header.at) };
  }

  /** Returns the size of an object in bytes; `null` if the repository lacks it, as a partial clone does. */
  sizeOf(id: string): number | null {
    const size = this.#sizes.get(id) ?? this.#readSize(id);
    if (size !== null) this.#sizes.set(id, size);
    return size;
  }

  #readSize(id: string): number | null {
    const packed = this.#findPacked(id);
    if (packed !== null) return packed.pack.sizeAt(packed.offset);
    const start = this.#folder.readPart(loosePath(id), 0, START_LENGTH);
    if (start === null) return null;
    const [, size = ''] = `${new Cursor(inflateStart(start)).takeUntil('\0')}`.split(' ');
    if (!/^\d{1,15}$/.test(size)) throw new DamagedRepository(`the object ${id} has no size`);
    return Number(size);
  }

  #findPacked(id: string): { readonly pack: Pack; readonly offset: number } | null {
    if (!OBJECT_ID.test(id)) throw new DamagedRepository('an id is not valid');
    const bytes = Buffer.from(id, 'hex');
    this.#packs ??= this.#folder
      .list(PACKS)
      .filter((name) => name.endsWith('.idx') && !name.startsWith('.'))
      .map((name) => new Pack(this.#folder, `${PACKS}/${name.slice(0, -4)}`, bytes.length));
    for (const pack of this.#packs) {
      const offset = pack.find(bytes);
      if (offset !== null) return { pack, offset };
    }
    return null;
  }
}

function loosePath(id: string): string {
  return `objects/${id.slice(0, 2)}/${id.slice(2)}`;
}

function refuseMissing(id: string): never {
  throw new DamagedRepository(`the object ${id} is missing`);
}
