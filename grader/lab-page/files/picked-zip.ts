/**
 * Reads a zip file that a student loads into the page. It can contain a Raft (`raft.ts` and the files beside it), a
 * service (`kv.ts`), and the TLA+ files of lab 2S.
 */
import { gzipSync, unzipSync } from 'fflate';
import { sum } from '../../base/sum.ts';
import { zipChecksums } from '../../base/zip-directory.ts';
import { RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import type { SourceFiles } from '../lab-site.ts';
import { isOfService, isSource, isTla, listOf } from './file-names.ts';
import { isOwnZip, PRACTICE_FOLDER } from './own-zip.ts';
import { importedBy } from './parts.ts';
import {
  bytesOf,
  checkNameAndSize,
  decodeFile,
  moduleIn,
  refuse,
  refuseContract,
} from './picked-files.ts';

/** The limits of a zip file. It may contain `node_modules`. The code must fit into the browser's storage. The page's own zip may have more. */
const ZIP_MAX = { megabytes: 300, codeBytes: 1_000_000, ownBytes: 20_000_000, rafts: 10 } as const;

/** Matches the files that are for tools, such as `log.test.ts`, `vitest.config.ts`, `globals.d.ts` and any JSON. */
const TOOL_FILE = /\.(test|test-helper|spec|config|d)\.\w+$|\.json$/;

export interface PickedCode {
  readonly files: SourceFiles;
  /** The files beside the Raft that the page has no use for, such as tests. */
  readonly leftOut: readonly string[];
  /** True for the page's own zip. It has every file of the work, so a file that it lacks was removed. */
  readonly isWhole?: true;
}

/** A file in a zip. Its path has `/` between folders, even if Windows wrote `\`. */
interface ZipEntry {
  /** The name as the zip has it. */
  readonly name: string;
  readonly path: string;
  readonly size: number;
  readonly checksum: number | undefined;
}

/**
 * Reads the student's code in a zip file: the folder with `raft.ts` (or else with `kv.ts`), and the TLA+ module. One of
 * the two is enough. It refuses a zip with several different Rafts, but ignores an untouched skeleton beside a Raft.
 *
 * @throws WorkError
 */
export async function codeInZip(
  zip: File,
  { skeleton, contract }: { readonly skeleton: SourceFiles; readonly contract: SourceFiles },
): Promise<PickedCode> {
  if (zip.size > ZIP_MAX.megabytes * 1e6) {
    refuse(
      `${zip.name} has more than ${ZIP_MAX.megabytes} MB. Zip only the folder with ${RAFT_FILE}.`,
    );
  }
  const bytes = await bytesOf(zip);
  const archive = new ZipArchive(zip.name, bytes);
  if (isOwnZip(bytes)) return { files: readOwnZip(archive), leftOut: [], isWhole: true };
  // Finds the main file of each Raft, or else of each service. `contract/raft.ts` belongs to the kit.
  const entriesNamed = (name: string): readonly ZipEntry[] =>
    archive.entries.filter(({ path }) => {
      const [file, folder] = path.toLowerCase().split('/').reverse();
      return file === name && folder !== 'contract';
    });
  const hasRaft = entriesNamed(RAFT_FILE).length > 0;
  const mains = entriesNamed(hasRaft ? RAFT_FILE : SERVICE_FILE);
  const refuseSeveral = (some: readonly ZipEntry[]): never =>
    refuse(
      `${zip.name} has several ${hasRaft ? 'Rafts' : 'services'}: ${listOf(some.map(({ path }) => path))}. Zip only one folder.`,
    );
  if (mains.length > ZIP_MAX.rafts) refuseSeveral(mains);

  // Reads them all, and chooses the one that the student has edited.
  const rafts = mains.map((main) => ({ main, ...readRaft(main, archive, mains) }));
  // The page gets the skeleton of lab 3 only when that lab is opened. Until then, it cannot tell whether the files of a
  // service beside a Raft were edited.
  const isComparable = (path: string): boolean =>
    !isOfService(path) || SERVICE_FILE in skeleton || !hasRaft;
  const edited = rafts.filter(({ files }) =>
    Object.entries(files).some(([path, text]) => isComparable(path) && text !== skeleton[path]),
  );
  // Identical copies of one Raft are no problem.
  const contents = new Set(edited.map(({ files }) => JSON.stringify(Object.entries(files).sort())));
  if (contents.size > 1) refuseSeveral(edited.map(({ main }) => main));
  const raft = edited[0] ?? rafts[0];
  refuseContract(RAFT_FILE, raft?.files[RAFT_FILE] ?? '', contract);

  const module = readModule(archive, raft?.main);
  if (raft === undefined && Object.keys(module).length === 0) {
    const found = archive.entries.map(({ path }) => path);
    const instead = found.length === 0 ? '' : ` Found instead: ${listOf(found)}.`;
    refuse(`there is no ${RAFT_FILE} in ${zip.name}.${instead}`);
  }
  const leftOut = raft?.leftOut.filter((path) => moduleIn(path) === undefined) ?? [];
  return { files: { ...raft?.files, ...module }, leftOut };
}

/** Gives back each file exactly as the page had it, even one that is too large to be graded. */
function readOwnZip(archive: ZipArchive): SourceFiles {
  const entries = archive.entries
    .filter(({ path }) => !path.startsWith('contract/') && (isSource(path) || isTla(path)))
    .map((entry) => ({ ...entry, path: pathInWork(entry.path) }));
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const unpacked = archive.unpack(entries, ZIP_MAX.ownBytes);
  return Object.fromEntries(unpacked.map(([path, bytes]) => [path, decoder.decode(bytes)]));
}

function isPracticeFile(path: string): boolean {
  return isTla(path) && path.startsWith(PRACTICE_FOLDER);
}

function pathInWork(path: string): string {
  return isPracticeFile(path) ? path.slice(PRACTICE_FOLDER.length) : path;
}

/** Reads the module beside the Raft, or else the only one in the zip. */
function readModule(archive: ZipArchive, main: ZipEntry | undefined): SourceFiles {
  const all = archive.entries.filter(({ path }) => moduleIn(path) !== undefined);
  const beside = all.filter((entry) => main !== undefined && folderOf(entry) === folderOf(main));
  const found = beside.length > 0 ? beside : all;
  if (found.length > 1) {
    const paths = listOf(found.map(({ path }) => path));
    refuse(`${archive.name} has several TLA+ modules: ${paths}. Zip only one of them.`);
  }
  return archive.read(found.map((entry) => ({ ...entry, path: moduleIn(entry.path) ?? '' })));
}

function folderOf({ path }: ZipEntry): string {
  return path.replace(/[^/]*$/, '');
}

/**
 * Reads the source files in the folder of a main file, and the practice files. It skips the files for tools that
 * nothing imports, the contract, and any subfolder that has another of the `mains`.
 */
function readRaft(main: ZipEntry, archive: ZipArchive, mains: readonly ZipEntry[]): PickedCode {
  const folder = folderOf(main);
  const skippedFolders = [
    ...mains.map(folderOf).filter((one) => one.length > folder.length),
    `${folder}contract/`,
  ];
  // The paths become relative to the folder. The main file may be spelled `Raft.ts`, and becomes `raft.ts`.
  const beside = archive.entries
    .filter(
      ({ path }) => path.startsWith(folder) && !skippedFolders.some((one) => path.startsWith(one)),
    )
    .map((entry) => ({
      ...entry,
      path: (entry === main ? entry.path.toLowerCase() : entry.path).slice(folder.length),
    }));
  let code = archive.read(beside.filter(({ path }) => isSource(path) && !TOOL_FILE.test(path)));
  // An empty text stands for a file that is not unpacked. Once it is, it may turn out to import further ones.
  const unread = Object.fromEntries(
    beside.filter(({ path }) => isSource(path)).map(({ path }) => [path, '']),
  );
  for (;;) {
    const imported = importedBy(Object.keys(code), { ...unread, ...code });
    const wanted = beside.filter(({ path }) => imported.has(path) && !(path in code));
    if (wanted.length === 0) break;
    code = { ...code, ...archive.read(wanted) };
  }
  const practice = beside.filter(({ path }) => isPracticeFile(path));
  const files = {
    ...code,
    ...archive.read(practice.map((entry) => ({ ...entry, path: pathInWork(entry.path) }))),
  };
  return {
    files,
    leftOut: beside
      .map(({ path }) => path)
      .filter((path) => !Object.hasOwn(files, pathInWork(path))),
  };
}

class ZipArchive {
  /** The files, without those that systems and tools add. */
  readonly entries: ZipEntry[] = [];
  readonly name: string;
  readonly #bytes: Uint8Array;

  constructor(name: string, bytes: Uint8Array) {
    this.name = name;
    this.#bytes = bytes;
    const read = (start: number, length: number) => bytes.subarray(start, start + length);
    const checksums = zipChecksums(read, bytes.length);
    let count = 0;
    // The filter sees every entry, and wants none. So this lists the files without unpacking them.
    this.#unzip((entry, size) => {
      // `.\raft\log.ts` becomes `raft/log.ts`. The entry of a folder ends in a slash, and so has an empty part.
      const path = entry.replaceAll('\\', '/').replace(/^(\.?\/)+/, '');
      const isStudentsFile = path.split('/').every((part) => part !== '' && !isIgnored(part));
      if (isStudentsFile)
        this.entries.push({ name: entry, path, size, checksum: checksums[count] });
      count += 1;
      return false;
    });
    if (count < checksums.length) {
      refuse(`${name} has more than 65,535 files. Zip your folder without node_modules.`);
    }
  }

  /** Checks and decodes these files. */
  read(entries: readonly ZipEntry[]): SourceFiles {
    for (const { path, size } of entries) checkNameAndSize(path, size);
    const unpacked = this.unpack(entries, ZIP_MAX.codeBytes);
    return Object.fromEntries(unpacked.map(([path, bytes]) => [path, decodeFile(path, bytes)]));
  }

  /** Unpacks these files only. */
  unpack(
    entries: readonly ZipEntry[],
    bytesMax: number,
  ): readonly (readonly [string, Uint8Array])[] {
    if (entries.length === 0) return [];
    if (sum(entries.map(({ size }) => size)) > bytesMax) {
      refuse(`${this.name} has more than ${bytesMax / 1e6} MB of code. Zip only your Raft.`);
    }
    const names = new Set(entries.map(({ name }) => name));
    const unpacked = this.#unzip((name) => names.has(name));
    return entries.map(({ name, path, checksum }) => {
      const bytes = unpacked[name] ?? new Uint8Array();
      if (checksum !== undefined && checksum !== crc32(bytes)) {
        refuse(`${path} in ${this.name} is damaged. Zip your folder again.`);
      }
      return [path, bytes];
    });
  }

  #unzip(isWanted: (name: string, size: number) => boolean): Readonly<Record<string, Uint8Array>> {
    try {
      return unzipSync(this.#bytes, {
        filter: ({ name, originalSize }) => isWanted(name, originalSize),
      });
    } catch {
      return refuse(
        `${this.name} is damaged, has a password, or is not a zip file. Zip your folder again.`,
      );
    }
  }
}

/** fflate compares no checksum, and offers one only in the last 8 bytes of a gzip file (RFC 1952). */
function crc32(bytes: Uint8Array): number {
  return new DataView(gzipSync(bytes, { level: 0 }).slice(-8).buffer).getUint32(0, true);
}
