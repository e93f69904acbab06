/**
 * Reads single objects from a pack, the file in which a clone has most of them. See gitformat-pack(5).
 *
 * An index has the sorted ids of the objects, and the offset of each in the pack. An entry there is either a whole
 * object, or a delta: the instructions that make the object from another one, its base.
 */
import { Cursor, inflate, inflateStart, START_LENGTH } from './bytes.ts';
import { DamagedRepository, type GitFolder, OBJECT_MAX } from './git-folder.ts';

export interface GitObject {
  /** `commit`, `tree`, `blob` or `tag`. */
  readonly type: string;
  readonly content: Buffer;
}

/** The types of the entries, by their numbers. */
const TYPES = ['', 'commit', 'tree', 'blob', 'tag'];
const DELTA_BY_OFFSET = 6;
const DELTA_BY_ID = 7;

/** The signature and the version of an index. */
const INDEX_START = 'ff744f6300000002';
/** After that start come 256 counts. The last is the number of objects. */
const COUNT_AT = 8 + 255 * 4;
const IDS_AT = COUNT_AT + 4;
/** An offset with this bit is the position of the true offset in a further table. */
const LARGE_OFFSET = 2 ** 31;

/** Git makes no longer chain of deltas. */
const DELTAS_MAX = 4095;
/** The size of the cache of objects, in bytes. Neighbouring commits share most of their bases. */
const CACHE_MAX = 32_000_000;

/** The number of bytes that are read at once. A pack has its commits in a row, the newest first. */
const WINDOW = 16_384;

interface Entry {
  readonly offset: number;
  readonly type: number;
  /** The size of the object or the delta, after decompression. */
  readonly size: number;
  /** The offset of the base of a delta; `null` for a whole object. */
  readonly base: number | null;
  /** The offset of the compressed data. */
  readonly start: number;
}

export class Pack {
  readonly #folder: GitFolder;
  readonly #file: string;
  readonly #index: Buffer;
  readonly #idLength: number;
  readonly #count: number;
  readonly #cache = new Map<number, GitObject>();
  #cachedBytes = 0;
  /** The part of the pack that was read last. */
  #window: { readonly offset: number; readonly bytes: Buffer } = { offset: 0, bytes: Buffer.of() };

  /**
   * @param name - The path of the pack and of its index, without the ending.
   * @param idLength - The number of bytes in an id: 20 with SHA-1, and 32 with SHA-256.
   */
  constructor(folder: GitFolder, name: string, idLength: number) {
    this.#folder = folder;
    this.#file = `${name}.pack`;
    this.#index = folder.read(`${name}.idx`) ?? Buffer.of();
    this.#idLength = idLength;
    if (this.#index.toString('hex', 0, 8) !== INDEX_START)
      throw new DamagedRepository(`${name}.idx has an unknown format`);
    this.#count = new Cursor(this.#index, COUNT_AT).number(4);
    if (IDS_AT + this.#count * idLength > this.#index.length)
      throw new DamagedRepository(`${name}.idx ends too early`);
  }

  /** Returns the offset of an object; `null` if the pack lacks it. */
  find(id: Buffer): number | null {
    let [low, high] = [0, this.#count];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const start = IDS_AT + middle * this.#idLength;
      const order = id.compare(this.#index, start, start + this.#idLength);
      if (order === 0) return this.#offsetOf(middle);
      if (order < 0) high = middle;
      else low = middle + 1;
    }
    return null;
  }

  /** Returns the size of an object without building it. */
  sizeAt(offset: number): number {
    const { size, base, start } = this.#entryAt(offset);
    if (base === null) return size;
    // A delta begins with the size of its base, and then that of its result.
    const delta = new Cursor(inflateStart(this.#bytesAt(start, START_LENGTH)));
    delta.size();
    return delta.size();
  }

  objectAt(offset: number): GitObject {
    const deltas: Entry[] = [];
    let object = this.#cache.get(offset);
    for (let at = offset; object === undefined;) {
      const entry = this.#entryAt(at);
      if (entry.base === null) {
        object = this.#remember(at, {
          type: TYPES[entry.type] ?? '',
          content: this.#dataOf(entry),
        });
      } else {
        deltas.push(entry);
        if (deltas.length > DELTAS_MAX) throw new DamagedRepository('the deltas form a loop');
        at = entry.base;
        object = this.#cache.get(at);
      }
    }
    for (const delta of deltas.reverse()) {
      const content = applyDelta(object.content, this.#dataOf(delta));
      object = this.#remember(delta.offset, { type: object.type, content });
    }
    return object;
  }

  /** @param position - The position of an id in the index. */
  #offsetOf(position: number): number {
    // The ids are followed by a checksum of four bytes for each object.
    const offsetsAt = IDS_AT + this.#count * (this.#idLength + 4);
    const offset = new Cursor(this.#index, offsetsAt + position * 4).number(4);
    if (offset < LARGE_OFFSET) return offset;
    const largeOffsetsAt = offsetsAt + this.#count * 4;
    return new Cursor(this.#index, largeOffsetsAt + (offset - LARGE_OFFSET) * 8).number(8);
  }

  #entryAt(offset: number): Entry {
    const header = new Cursor(this.#bytesAt(offset, 64));
    // The first byte has the type, and the lowest four bits of the size.
    const first = header.byte();
    const type = (first >> 4) & 7;
    const size = (first & 15) + (first < 128 ? 0 : 16 * header.size());
    let base: number | null = null;
    if (type === DELTA_BY_OFFSET) base = offset - header.offset();
    if (type === DELTA_BY_ID) base = this.find(header.take(this.#idLength)) ?? -1;
    return { offset, type, size, base, start: offset + header.at };
  }

  #dataOf({ size, start }: Entry): Buffer {
    if (size > OBJECT_MAX) throw new DamagedRepository('an object is too large');
    // A pack does not state the compressed size. Compression adds at most an eighth, and a header.
    return inflate(this.#bytesAt(start, size + (size >> 3) + START_LENGTH), size);
  }

  #bytesAt(offset: number, length: number): Buffer {
    const isInFile = Number.isSafeInteger(offset) && offset > 0;
    const at = offset - this.#window.offset;
    if (isInFile && at >= 0 && at + length <= this.#window.bytes.length)
      return this.#window.bytes.subarray(at, at + length);
    const bytes = isInFile && this.#folder.readPart(this.#file, offset, Math.max(length, WINDOW));
    if (!bytes) throw new DamagedRepository(`${this.#file} lacks an object`);
    this.#window = { offset, bytes };
    return bytes.subarray(0, length);
  }

  #remember(offset: number, object: GitObject): GitObject {
    if (this.#cachedBytes > CACHE_MAX) {
      this.#cache.clear();
      this.#cachedBytes = 0;
    }
    this.#cache.set(offset, object);
    this.#cachedBytes += object.content.length;
    return object;
  }
}

function applyDelta(base: Buffer, bytes: Buffer): Buffer {
  const delta = new Cursor(bytes);
  const [baseSize, size] = [delta.size(), delta.size()];
  if (baseSize !== base.length || size > OBJECT_MAX)
    throw new DamagedRepository('a delta has a wrong size');
  const result = Buffer.alloc(size);
  let written = 0;
  while (!delta.isAtEnd) {
    // An instruction below 128 is a number of new bytes, which follow it. Any other copies bytes of the base.
    const instruction = delta.byte();
    const part = instruction < 128 ? delta.take(instruction) : copied(base, instruction, delta);
    part.copy(result, Math.min(written, size));
    written += part.length;
  }
  if (written !== size) throw new DamagedRepository('a delta has a wrong size');
  return result;
}

/** Returns the part of the base that an instruction copies. Its bits say which bytes of the offset and the length follow. */
function copied(base: Buffer, instruction: number, delta: Cursor): Buffer {
  const readNumber = (firstBit: number, byteCount: number): number => {
    let number = 0;
    for (let at = 0; at < byteCount; at += 1) {
      if (instruction & (1 << (firstBit + at))) number += delta.byte() * 256 ** at;
    }
    return number;
  };
  const offset = readNumber(0, 4);
  return new Cursor(base, offset).take(readNumber(4, 3) || 0x10000);
}
