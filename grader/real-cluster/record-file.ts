/**
 * A file of JSON records with checksums, which grows at its end.
 *
 * A crash can truncate the last record. Opening the file removes that record, which is safe because it was never
 * synced. It also removes the zeros that `append` may have left. A bad record before a good one is damage, and such a
 * file is left as it is.
 */

import fs from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { syncFolder, writeWhole } from '../base/whole-file.ts';

/** A record starts with the length of its text in bytes and the CRC-32 of the text: two 32-bit little-endian numbers. */
const HEAD_BYTES = 8;

/** A file has changed in a way that no crash explains. */
export class DamagedFile extends Error {}

export class RecordFile<T extends object> {
  readonly #path: string;
  #file: number;
  #isSynced = true;
  /** The end of the last record, and the size of the file. Between them lie zeros. */
  #end: number;
  #size: number;

  /** Opens or creates the file, and gives each of its records to `read`. */
  constructor(path: string, read: (record: T) => void) {
    this.#end = readRecords(path, read);
    this.#size = this.#end;
    this.#path = path;
    this.#file = fs.openSync(path, fs.constants.O_WRONLY | fs.constants.O_CREAT, 0o600);
    fs.ftruncateSync(this.#file, this.#end);
    // A killed process may have left records that are not on the disk yet.
    fs.fdatasyncSync(this.#file);
    syncFolder(dirname(path));
  }

  /**
   * Appends a record, and returns its size in bytes. It now survives `kill -9`, and after {@link sync} also a power
   * failure.
   *
   * @param spare - The number of zeros to add if the file must grow. The next records overwrite them, so their `sync`
   *   need not write a new file size, and is faster. With spare zeros, sync each record before you append the next.
   *   Otherwise the disk may write the later one first, and a power failure would leave a file that looks damaged.
   */
  append(record: T, spare = 0): number {
    const bytes = bytesOf(record);
    const grows = this.#end + bytes.length > this.#size;
    // `concat` fills up to the given length with zeros.
    const padded = grows ? Buffer.concat([bytes], bytes.length + spare) : bytes;
    // One call may write only a part.
    for (let done = 0; done < padded.length; ) {
      done += fs.writeSync(this.#file, padded, done, padded.length - done, this.#end + done);
    }
    if (grows) this.#size = this.#end + padded.length;
    this.#end += bytes.length;
    this.#isSynced = false;
    return bytes.length;
  }

  /** Blocks until all records are on the disk. */
  sync(): void {
    if (!this.#isSynced) fs.fdatasyncSync(this.#file);
    this.#isSynced = true;
  }

  /** Replaces all records, and returns the new size in bytes. */
  replace(records: readonly T[]): number {
    const bytes = Buffer.concat(records.map(bytesOf));
    // Windows does not replace a file that is open.
    this.close();
    replaceFile(this.#path, bytes);
    this.#file = fs.openSync(this.#path, 'r+');
    this.#end = bytes.length;
    this.#size = bytes.length;
    this.#isSynced = true;
    return bytes.length;
  }

  close(): void {
    fs.closeSync(this.#file);
  }
}

/**
 * Gives each whole record to `read`, and returns their size in bytes. A missing file has no records.
 *
 * @throws {@link DamagedFile}
 */
export function readRecords<T>(path: string, read: (record: T) => void): number {
  const content = fs.existsSync(path) ? fs.readFileSync(path) : Buffer.alloc(0);
  let end = 0;
  for (let text = textAt(content, 0); text !== null; text = textAt(content, end)) {
    read(JSON.parse(text.toString()));
    end += HEAD_BYTES + text.length;
  }
  if (hasRecordAfter(content, end)) throw new DamagedFile(`${path} is damaged after byte ${end}`);
  return end;
}

/** Replaces a file atomically: a crash leaves either the old one or the new one. */
export function replaceFile(path: string, content: Buffer | string): void {
  writeWhole(path, content, { draft: `${path}.new`, flush: true, mode: 0o600 });
}

function bytesOf(record: object): Buffer {
  const text = JSON.stringify(record);
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + Buffer.byteLength(text));
  const textBytes = bytes.write(text, HEAD_BYTES);
  bytes.writeUInt32LE(textBytes, 0);
  bytes.writeUInt32LE(crc32(bytes.subarray(HEAD_BYTES)), 4);
  return bytes;
}

/** The text of the record at this offset, or `null` if the record is incomplete or corrupt. */
function textAt(content: Buffer, place: number): Buffer | null {
  const start = place + HEAD_BYTES;
  if (start > content.length) return null;
  const end = start + content.readUInt32LE(place);
  const text = content.subarray(start, end);
  // Rejects empty records: their checksum is 0, so a run of zero bytes would look valid.
  const isWhole = end > start && end <= content.length;
  return isWhole && crc32(text) === content.readUInt32LE(place + 4) ? text : null;
}

/**
 * True if a valid record follows the bad one at `place`. The text of each record starts with a brace, so it tests only
 * the places that have one.
 */
function hasRecordAfter(content: Buffer, place: number): boolean {
  let brace = content.indexOf('{', place + HEAD_BYTES + 1);
  while (brace >= 0 && textAt(content, brace - HEAD_BYTES) === null) {
    brace = content.indexOf('{', brace + 1);
  }
  return brace >= 0;
}
