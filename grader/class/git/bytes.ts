/** Reads the numbers and the compressed data in Git's binary files. */
import { constants, inflateSync } from 'node:zlib';
import { DamagedRepository, OBJECT_MAX } from './git-folder.ts';

/** A position in some bytes. Each method reads a value there, and moves behind it. */
export class Cursor {
  readonly #bytes: Buffer;
  at: number;

  constructor(bytes: Buffer, at = 0) {
    this.#bytes = bytes;
    this.at = at;
  }

  get isAtEnd(): boolean {
    return this.at >= this.#bytes.length;
  }

  byte(): number {
    const byte = this.#bytes[this.at];
    if (byte === undefined) throw new DamagedRepository('a file ends too early');
    this.at += 1;
    return byte;
  }

  take(length: number): Buffer {
    if (!(this.at + length <= this.#bytes.length))
      throw new DamagedRepository('a file ends too early');
    this.at += length;
    return this.#bytes.subarray(this.at - length, this.at);
  }

  /** Reads the bytes before a separator, and skips the separator. */
  takeUntil(separator: string): Buffer {
    const end = this.#bytes.indexOf(separator, this.at);
    if (end === -1) throw new DamagedRepository('a file ends too early');
    return this.take(end + 1 - this.at).subarray(0, -1);
  }

  /** Reads a number of a fixed length, with the highest byte first. */
  number(length: number): number {
    return this.take(length).reduce((number, byte) => number * 256 + byte, 0);
  }

  /** Reads Git's "size encoding": seven bits in each byte, the lowest first. The eighth bit says that more follow. */
  size(): number {
    let size = 0;
    for (let factor = 1; factor <= Number.MAX_SAFE_INTEGER; factor *= 128) {
      const byte = this.byte();
      size += (byte & 127) * factor;
      if (byte < 128) return size;
    }
    throw new DamagedRepository('a number is too large');
  }

  /** Reads Git's "offset encoding": the highest bits come first, and each further byte adds one to those before it. */
  offset(): number {
    let byte = this.byte();
    let offset = byte & 127;
    while (byte >= 128) {
      byte = this.byte();
      offset = (offset + 1) * 128 + (byte & 127);
    }
    return offset;
  }
}

/** The number of compressed bytes that are enough for `inflateStart`. */
export const START_LENGTH = 1024;

/** Decompresses data. Other data can follow it. */
export function inflate(bytes: Buffer, lengthMax: number): Buffer {
  // Most objects are far smaller than the usual block of output.
  const chunkSize = Math.min(lengthMax + constants.Z_MIN_CHUNK, constants.Z_DEFAULT_CHUNK);
  return inflateOrRefuse(bytes, { chunkSize, maxOutputLength: Math.max(1, lengthMax) });
}

/** Decompresses the first bytes of some data, which have the header of an object. */
export function inflateStart(bytes: Buffer): Buffer {
  const finishFlush = constants.Z_SYNC_FLUSH;
  return inflateOrRefuse(bytes, { finishFlush, maxOutputLength: OBJECT_MAX });
}

function inflateOrRefuse(bytes: Buffer, options: Parameters<typeof inflateSync>[1]): Buffer {
  try {
    return inflateSync(bytes, options);
  } catch (error) {
    throw new DamagedRepository('an object cannot be decompressed', { cause: error });
  }
}
