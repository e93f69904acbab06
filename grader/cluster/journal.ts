/**
 * The disk of a real server: a file of records with checksums.
 *
 * A crash can truncate the last record, which the next start then removes. This is safe because `persist` had not
 * returned. As in a trace file, a record contains only what changed. A new snapshot starts a new file, so that the file
 * does not grow forever.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { PersistentState } from '../../skeleton/contract/index.ts';
import { emptyDisk, snapshotIndex } from '../trace/log.ts';
import { type StateText, stateOfText, textOfState } from '../trace/state-changes.ts';

/** A record starts with the length of its text in bytes and the CRC-32 of the text: two 32-bit little-endian numbers. */
const HEAD_BYTES = 8;

interface JournalRecord extends StateText<PersistentState> {
  /** The sequence number of the `persist`, starting at 1. */
  readonly n: number;
}

export class Journal {
  /** The state on the disk, `null` before the first `persist`. */
  state: PersistentState | null = null;
  /** The number of states that were written since the server's first start. */
  persists = 0;
  readonly #path: string;
  #file: number;

  /** Opens the journal in a folder, and removes the last record if it is incomplete. */
  constructor(folder: string) {
    this.#path = join(folder, 'journal');
    this.#file = fs.openSync(this.#path, 'a', 0o600);
    fs.truncateSync(this.#path, this.#read(fs.readFileSync(this.#path)));
    syncFolder(folder);
  }

  /** Blocks until the state is on disk. */
  persist(state: PersistentState): void {
    const isNewFile = snapshotIndex(state) !== snapshotIndex(this.state ?? emptyDisk);
    const changes = textOfState(isNewFile ? null : this.state, state);
    const record = bytesOf({ n: this.persists + 1, ...changes });
    if (isNewFile) this.#replaceBy(record);
    else writeSafely(this.#file, record);
    this.state = state;
    this.persists += 1;
  }

  /** Reads the records, and returns the number of bytes up to the first bad one. */
  #read(content: Buffer): number {
    let end = 0;
    for (;;) {
      const text = textAt(content, end);
      if (text === null) return end;
      const { n, ...changes }: JournalRecord = JSON.parse(text.toString());
      this.state = stateOfText(this.state, changes);
      this.persists = n;
      end += HEAD_BYTES + text.length;
    }
  }

  /** Replaces the file atomically: a crash leaves either the old one or the new one. */
  #replaceBy(record: Buffer): void {
    const draft = `${this.#path}.new`;
    const file = fs.openSync(draft, 'w', 0o600);
    writeSafely(file, record);
    // Windows does not replace a file that is open.
    fs.closeSync(this.#file);
    fs.renameSync(draft, this.#path);
    syncFolder(join(this.#path, '..'));
    this.#file = file;
  }
}

function bytesOf(record: JournalRecord): Buffer {
  const text = Buffer.from(JSON.stringify(record));
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUInt32LE(text.length, 0);
  head.writeUInt32LE(crc32(text), 4);
  return Buffer.concat([head, text]);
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

function writeSafely(file: number, bytes: Buffer): void {
  fs.writeFileSync(file, bytes);
  fs.fdatasyncSync(file);
}

/** Makes sure that a new directory entry survives a power failure. Windows cannot sync a folder. */
function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const file = fs.openSync(folder, 'r');
  fs.fsyncSync(file);
  fs.closeSync(file);
}
