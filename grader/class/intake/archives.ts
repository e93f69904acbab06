/** Lists the files in an archive. The archive is not trusted, and none of it is written to disk. */
import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { crc32, gunzip } from 'node:zlib';
import { extract, type Header } from 'tar-stream';
import {
  type Entry,
  fromBufferPromise,
  getFileNameLowLevel,
  openPromise,
  type ZipFile,
} from 'yauzl';
import { type ReadBytes, zipChecksums } from '../../base/zip-directory.ts';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import { originalName } from '../../sandbox/files/saved-files.ts';
import { refuseDeniedFile } from '../../sandbox/launch/machine-fault.ts';
import { isCode, isGo, isMachineFault, isModule } from './code-files.ts';
import { isExportName } from './export-names.ts';
import { checkedFiles, FILES_MAX, type HandedInFile, refused } from './handed-in.ts';
import { shownName, UnreadableError } from './unreadable.ts';

/** The magic bytes that identify each format. An archive's file extension can be wrong. */
const FORMATS: readonly (readonly [bytes: string, format: string])[] = [
  ['504b0304', 'zip'],
  ['504b0506', 'zip'],
  ['1f8b', 'gz'],
  ['377abcaf271c', '7z'],
  ['526172211a07', 'rar'],
  ['fd377a585a00', 'xz'],
  ['425a68', 'bz2'],
  ['28b52ffd', 'zst'],
];
const ENDING = /\.(zip|jar|tar|tgz|gz|7z|rar|t?xz|tbz2?|bz2|t?zst)$/i;

/** The maximum size of an archive and of an unpacked tar, in bytes. A submission with all its packages is smaller. */
const BYTES_MAX = 300_000_000;
/** The maximum number of files in an archive, packages included. */
const ENTRIES_MAX = 500_000;

export function isArchive(path: string): boolean {
  return ENDING.test(path);
}

/** Returns `anna` for `anna.tar.gz`. */
export function withoutEnding(name: string): string {
  return name.replace(ENDING, '').replace(/\.tar$/i, '');
}

/**
 * Lists the files in an archive, with paths relative to its root.
 *
 * @throws UnreadableError if the archive is broken, has an unsupported format, or contains something forbidden.
 */
export async function filesInArchive(archive: HandedInFile): Promise<readonly HandedInFile[]> {
  return checkedFiles(await allFilesIn(archive));
}

/** Like {@link filesInArchive}, but without the limits of one submission, because the archive may hold a class. */
export async function allFilesIn(archive: HandedInFile): Promise<readonly HandedInFile[]> {
  const where = shownName(archive.path);
  if (archive.size > BYTES_MAX) throw tooLarge(where);
  const bytes = await archive.read();
  if (bytes.length === 0) {
    throw new UnreadableError('an empty file', 'the file is empty. Hand it in again.', where);
  }
  const start = bytes.subarray(0, 8).toString('hex');
  const [, format = 'tar'] = FORMATS.find(([magic]) => start.startsWith(magic)) ?? [];
  try {
    if (format === 'zip') {
      const zip = await fromBufferPromise(bytes, OPTIONS);
      countEntries(zip, (start, length) => bytes.subarray(start, start + length));
      return await filesInZip(zip);
    }
    if (format === 'tar') return await filesInTar(bytes);
    if (format === 'gz') {
      const unpacked = await promisify(gunzip)(bytes, { maxOutputLength: BYTES_MAX });
      return await filesInTar(unpacked);
    }
  } catch (error) {
    throw explain(error, where);
  }
  const name = `a .${format} archive`;
  throw new UnreadableError(name, `this is ${name}. Hand in a zip.`, where);
}

/** An open zip file on disk. It may be too large to fit in memory. */
export interface OpenZip {
  readonly files: readonly HandedInFile[];
  close(): void;
}

/** Opens the archive of a whole class. The files of each submission are checked later. */
export async function openZip(path: string): Promise<OpenZip> {
  try {
    const zip = await openPromise(path, { ...OPTIONS, autoClose: false });
    countEntries(zip, (start, length) => bytesIn(path, start, length));
    return { files: await filesOfClass(zip), close: () => zip.close() };
  } catch (error) {
    throw explain(error, path);
  }
}

/** Corrects the count of entries that yauzl has taken from the end of the file, see zip-directory.ts. */
function countEntries(zip: ZipFile, read: ReadBytes): void {
  zip.entryCount = Math.max(zip.entryCount, zipChecksums(read, zip.fileSize).length);
}

function bytesIn(path: string, start: number, length: number): Uint8Array {
  const file = openSync(path, 'r');
  try {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(file, bytes, 0, length, start));
  } finally {
    closeSync(file);
  }
}

/** Names are decoded here, because yauzl refuses a whole archive for one bad name. */
const OPTIONS = { decodeStrings: false } as const;

/**
 * Lists the files in the archive of a whole class. A submission with too many files must not make the others
 * unreadable. So its files beyond the limit are left out here, and it is refused later, when its files are counted.
 */
async function filesOfClass(zip: ZipFile): Promise<readonly HandedInFile[]> {
  const files = new Map<string, HandedInFile>();
  const limit = new FileLimit();
  const ignored = new Set<string>();
  for await (const entry of zip.eachEntry()) {
    // Unicode has two ways to write a letter such as `é`. Only the names of code files are normalized, because the
    // folders or archives of two students may differ in nothing else.
    const name = nameOf(entry).replace(/(?<=\/)[^/]+$/, (file) =>
      isCode(file) ? file.normalize('NFC') : file,
    );
    if (name.endsWith('/')) continue;
    const path = isArchive(name) ? unusedPath(name, files) : name;
    const parts = path.split('/');
    const ignoredAt = parts.findIndex(isIgnored);
    // Keeps one file of each ignored folder, to show that there is a folder such as .git.
    if (ignoredAt >= 0) {
      const folder = parts.slice(0, ignoredAt + 1).join('/');
      if (ignored.has(folder)) continue;
      ignored.add(folder);
    }
    if (!limit.admits(parts)) continue;
    const isTwice = files.has(path) && (isCode(path) || isGo(path));
    files.set(path, isTwice ? refused(path, 'occurs twice') : fileInZip(zip, entry, path));
  }
  return [...files.values()];
}

/**
 * Limits the files that are listed for each submission in the archive of a class. It admits one more than a submission
 * may have, so that the later check still sees too many.
 *
 * A folder that a platform has named is one submission, so all files below it are counted. Any other folder may also be
 * the class, or lie above it. There, only the names directly in the folder are counted.
 */
class FileLimit {
  /** The number of files below each folder that a platform has named. */
  readonly #files = new Map<string, number>();
  /** The names in each other folder. */
  readonly #names = new Map<string, Set<string>>();

  /** Counts a file, given by the parts of its path. Returns false if it is beyond the limit. */
  admits(parts: readonly string[]): boolean {
    let folder = '';
    for (const name of parts.slice(0, LEVELS_COUNTED)) {
      const path = `${folder}/${name}`;
      if (this.#files.has(path) || isExportName(name)) {
        const counted = this.#files.get(path) ?? 0;
        this.#files.set(path, counted + 1);
        return counted <= FILES_MAX;
      }
      const names = this.#names.get(folder) ?? new Set();
      if (names.size > FILES_MAX && !names.has(name)) return false;
      this.#names.set(folder, names.add(name));
      folder = path;
    }
    return true;
  }
}

/** The number of parts of a path that `FileLimit` looks at. A deeper path makes its submission unreadable anyway. */
const LEVELS_COUNTED = 30;

/** Returns `raft (2).zip` if there is a `raft.zip` already. The two can be from different students. */
function unusedPath(path: string, files: ReadonlyMap<string, HandedInFile>): string {
  const start = withoutEnding(path);
  let unused = path;
  for (let count = 2; files.has(unused); count += 1) {
    unused = `${start} (${count})${path.slice(start.length)}`;
  }
  return unused;
}

async function filesInZip(zip: ZipFile): Promise<readonly HandedInFile[]> {
  const files = new Map<string, HandedInFile>();
  for await (const entry of zip.eachEntry()) {
    if (zip.entriesRead > ENTRIES_MAX) throw new Error('too many files');
    const path = nameOf(entry).normalize('NFC');
    if (path.endsWith('/')) continue;
    if (files.has(path) && isCode(path)) throw new Error(`it contains ${shownName(path)} twice`);
    // A .go file beside a Raft in TypeScript is never read, and must not make the archive unreadable.
    const isTwice = files.has(path) && isGo(path);
    files.set(path, isTwice ? refused(path, 'occurs twice') : fileInZip(zip, entry, path));
  }
  return [...files.values()];
}

/** The bits of a Unix file mode that hold the type of the file, and two of their values. */
const UNIX_TYPE = { mask: 0o170000, link: 0o120000, file: 0o100000 } as const;

function fileInZip(zip: ZipFile, entry: Entry, path: string): HandedInFile {
  // Zip files from Unix store the type of a file in the upper half of its attributes. Others have 0 there.
  const type = (entry.externalFileAttributes >>> 16) & UNIX_TYPE.mask;
  if (type === UNIX_TYPE.link) return refused(path, 'is a link', 'forbidden');
  if (type !== 0 && type !== UNIX_TYPE.file) return refused(path, 'is not a file', 'forbidden');
  const read = async (): Promise<Buffer> => {
    if (entry.isEncrypted()) {
      const text = 'the archive has a password. Pack it without one.';
      throw new UnreadableError('an archive with a password', text);
    }
    try {
      // The stream fails if the file is larger than declared.
      const content = await buffer(await zip.openReadStreamPromise(entry));
      // yauzl does not compare the checksum.
      if (crc32(content) !== entry.crc32) throw new Error('the file is damaged (wrong checksum)');
      return content;
    } catch (error) {
      throw explain(error, shownName(path));
    }
  };
  const file = { path, size: entry.uncompressedSize, read };
  return hasUnicodeName(entry) ? file : { ...file, isPathGuessed: true };
}

/** The id of the extra field in which some programs repeat a name in UTF-8. */
const UNICODE_PATH = 0x7075;

/** False for a name in the code page of the machine that wrote the zip. The zip does not say which one that is. */
function hasUnicodeName({ fileNameRaw, extraFields }: Entry): boolean {
  return isUtf8(fileNameRaw) || extraFields.some(({ id }) => id === UNICODE_PATH);
}

const UTF8_FLAG = 0x800;

/** Decodes an entry's name. Archives from a Mac use UTF-8 without setting the UTF-8 flag. */
function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
  const flags = isUtf8(fileNameRaw) ? generalPurposeBitFlag | UTF8_FLAG : generalPurposeBitFlag;
  // With this setting, yauzl turns the backslashes of Windows into slashes.
  const strictFileNames = false;
  return getFileNameLowLevel(flags, fileNameRaw, extraFields, strictFileNames);
}

/** Lists the files of a tar. A tar has no table of contents, so all files that may be needed stay in memory. */
async function filesInTar(bytes: Buffer): Promise<readonly HandedInFile[]> {
  const files = new Map<string, HandedInFile>();
  const entries = extract();
  Readable.from([bytes]).pipe(entries);
  for await (const entry of entries) {
    const path = pathInTar(entry.header.name);
    const original = originalName(path);
    const mayHoldWork = isCode(original) || isGo(original) || isModule(path) || isArchive(path);
    const isNeeded = mayHoldWork && !path.split('/').some(isIgnored);
    const content = isNeeded ? await buffer(entry) : Buffer.of();
    // Discards unread content. Otherwise the stream never reaches the next entry.
    entry.resume();
    if (entry.header.type === 'directory') continue;
    // tar stores a file that it has already packed as a hard link.
    const { type, linkname } = entry.header;
    const linked = type === 'link' ? files.get(pathInTar(linkname ?? '')) : undefined;
    files.set(
      path,
      linked === undefined ? fileInTar(entry.header, path, content) : { ...linked, path },
    );
  }
  return [...files.values()];
}

/** Returns `raft.ts` for `./raft.ts`. */
function pathInTar(name: string): string {
  return name.replace(/^(\.\/)+/, '').normalize('NFC');
}

function fileInTar({ type, size }: Header, path: string, content: Buffer): HandedInFile {
  if (type === 'symlink' || type === 'link') return refused(path, 'is a link', 'forbidden');
  if (type !== 'file' && type !== 'contiguous-file') {
    return refused(path, 'is not a file', 'forbidden');
  }
  return { path, size, read: async () => content };
}

function tooLarge(where: string): UnreadableError {
  const text = `the archive is larger than ${BYTES_MAX / 1_000_000} MB. Hand in only your Raft.`;
  return new UnreadableError('an archive that is too large', text, where);
}

/** Turns an error of an unpacking library into an `UnreadableError`. A fault of the machine stays as it is. */
function explain(error: unknown, where: string): unknown {
  if (!(error instanceof Error) || error instanceof UnreadableError) return error;
  refuseDeniedFile(error);
  if (isMachineFault(error)) return error;
  if ('code' in error && error.code === 'ERR_BUFFER_TOO_LARGE') return tooLarge(where);
  const reason = shownName(error.message).replace(/[.?!]+$/, '');
  const text = `the archive cannot be unpacked: ${reason}. Pack it again.`;
  return new UnreadableError('a broken archive', text, where);
}
