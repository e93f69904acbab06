/**
 * The folder of `cluster --data`, which keeps a cluster's disks from one start to the next.
 *
 * It has a journal for each server, such as `s1/journal`, and the file `clients` of `named-clients.ts`. These files
 * consist of records, each with a sequence number `n`. The manifest, `cluster.json`, describes the cluster, and notes
 * how far each file went at the last stop. While a cluster runs, `lock` has the id of its process. A folder that is
 * refused stays as it is.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { listFolderSync } from '../sandbox/files/list-folder.ts';
import { isPlain } from '../sim/json.ts';
import { JOURNAL } from './journal.ts';
import { DamagedFile, readRecords, replaceFile } from './record-file.ts';

const MANIFEST = 'cluster.json';
const LOCK = 'lock';
const FORMAT = 'raft-lab-cluster';
const VERSION = 1;
/** The name of the file of `NamedClients`. */
export const CLIENTS_FILE = 'clients';

/** The folder cannot be used. The message says why, and what to do. */
export class DataFolderError extends Error {}

/** The facts that must be the same at each start. */
export interface ClusterShape {
  readonly servers: number;
  /** The service that wrote the commands and snapshots: the kit's, or that of the submission's `kv.ts`. */
  readonly service: 'kit' | 'own';
}

interface ClusterManifest extends ClusterShape {
  readonly format: typeof FORMAT;
  readonly version: number;
  /** The `n` of each file's last record at the last stop. A file that ends earlier has lost data. */
  readonly records: Readonly<Record<string, number>>;
}

export interface DataFolder {
  readonly path: string;
  /** True if no server has written to its disk yet. */
  readonly isNew: boolean;
  /** Releases the folder. The servers must be stopped. */
  close(): void;
}

/** The number of servers that a folder belongs to; `undefined` for a new folder. */
export function serversIn(path: string): number | undefined {
  return withFolderErrors(path, () => readManifest(path)?.servers);
}

/**
 * Creates or checks a folder, and locks it.
 *
 * @throws {@link DataFolderError}
 */
export function openDataFolder(path: string, shape: ClusterShape): DataFolder {
  return withFolderErrors(path, () => {
    const manifest = readManifest(path);
    if (manifest !== null) requireShape(path, manifest, shape);
    fs.mkdirSync(path, { recursive: true });
    const unlock = takeLock(path);
    /** Checks the files with {@link countRecords}, and writes the new counts into the manifest. */
    const noteRecords = (least: ClusterManifest['records']): ClusterManifest['records'] => {
      const records = countRecords(path, shape, least);
      const next: ClusterManifest = { format: FORMAT, version: VERSION, ...shape, records };
      replaceFile(join(path, MANIFEST), `${JSON.stringify(next, null, 2)}\n`);
      return records;
    };
    try {
      const records = noteRecords(manifest?.records ?? {});
      const close = (): void => {
        try {
          withFolderErrors(path, () => noteRecords(records));
        } finally {
          unlock();
        }
      };
      return { path, isNew: Object.values(records).every((count) => count === 0), close };
    } catch (error) {
      unlock();
      throw error;
    }
  });
}

/** Reads a folder's manifest. Returns `null` if the folder is missing or empty, and refuses one with other files. */
function readManifest(path: string): ClusterManifest | null {
  if (path === '') throw new DataFolderError('--data is empty. Give it the name of a folder.');
  if (!fs.existsSync(path)) return null;
  if (!fs.statSync(path).isDirectory()) {
    throw new DataFolderError(`${path} is a file. Give --data a folder.`);
  }
  const names = listFolderSync(path);
  if (names.includes(MANIFEST)) return parseManifest(join(path, MANIFEST));
  // A folder with only these counts as empty. A crash during the first start can leave the first two.
  const harmless = [LOCK, `${MANIFEST}.new`, '.gitignore', '.gitkeep', 'lost+found'];
  const other = names.find((name) => !harmless.includes(name));
  if (other === undefined) return null;
  throw new DataFolderError(
    `${path} has ${other}, but no ${MANIFEST}. Give --data a new or empty folder, or that of an earlier cluster.`,
  );
}

function parseManifest(file: string): ClusterManifest {
  const text = fs.readFileSync(file, 'utf8').trim();
  let found: Partial<ClusterManifest> | null = null;
  try {
    found = JSON.parse(text);
  } catch {
    throw new DamagedFile(`${file} is not JSON in UTF-8`);
  }
  const { format, version = 0, servers = 0, service, records } = found ?? {};
  if (format === FORMAT && version > VERSION) {
    throw new DataFolderError(
      `${file} has version ${version}, but this kit reads only version ${VERSION}. Update the kit.`,
    );
  }
  const wrong = (field: string, wanted: string): DamagedFile =>
    new DamagedFile(`${file} does not describe a cluster: "${field}" must be ${wanted}`);
  if (format !== FORMAT) throw wrong('format', `"${FORMAT}"`);
  if (version !== VERSION) throw wrong('version', `the number ${VERSION}`);
  if (!Number.isInteger(servers) || servers < 1 || servers > 9) {
    throw wrong('servers', 'a number from 1 to 9');
  }
  if (service !== 'kit' && service !== 'own') throw wrong('service', '"kit" or "own"');
  if (!isPlain(records) || !Object.values(records).every(Number.isInteger)) {
    throw wrong('records', 'an object with a number for each file');
  }
  return { format, version, servers, service, records };
}

function requireShape(path: string, kept: ClusterShape, wanted: ClusterShape): void {
  if (kept.servers !== wanted.servers) {
    throw new DataFolderError(
      `${path} belongs to a cluster of ${kept.servers}, not ${wanted.servers}. Use --servers ${kept.servers}, or another folder.`,
    );
  }
  if (kept.service === wanted.service) return;
  throw new DataFolderError(
    kept.service === 'kit'
      ? `${path} has the data of the kit's service, which yours cannot read. Add --reads log to run the kit's service, or use another folder.`
      : `${path} has the data of your own service, which the kit's service cannot read. Run your service, without --reads, or use another folder.`,
  );
}

/**
 * Reads all files, and returns the `n` of the last record in each.
 *
 * @param least - The counts from an earlier time. A file that now ends before its count is damaged.
 */
function countRecords(
  path: string,
  { servers }: ClusterShape,
  least: ClusterManifest['records'],
): ClusterManifest['records'] {
  const journals = Array.from({ length: servers }, (_, place) => `s${place + 1}/${JOURNAL}`);
  const counts = [...journals, CLIENTS_FILE].map((name): [string, number] => {
    const file = join(path, name);
    let count = 0;
    readRecords<{ readonly n: number }>(file, ({ n }) => {
      count = n;
    });
    if (count >= (least[name] ?? 0)) return [name, count];
    throw new DamagedFile(`${file} ${fs.existsSync(file) ? 'has lost records' : 'is missing'}`);
  });
  return Object.fromEntries(counts);
}

/** Takes the lock, also from a process that has ended. Returns a function that releases it. */
function takeLock(path: string): () => void {
  const file = join(path, LOCK);
  const busy = (owner: string): DataFolderError =>
    new DataFolderError(
      `${path} is in use by ${owner}. Stop that cluster first. If none is running, delete ${file}.`,
    );
  if (fs.existsSync(file)) {
    const owner = Number(fs.readFileSync(file, 'utf8'));
    // The file is still empty if its owner has just created it.
    const hasProcessId = owner > 0;
    if (!hasProcessId) throw busy('another process');
    if (isRunning(owner)) throw busy(`process ${owner}`);
    fs.rmSync(file, { force: true });
  }
  try {
    // `wx` fails if the file exists, so only one of two processes gets the lock.
    fs.writeFileSync(file, `${process.pid}\n`, { flag: 'wx' });
  } catch (error) {
    throw codeOf(error) === 'EEXIST' ? busy('another process') : error;
  }
  return () => fs.rmSync(file, { force: true });
}

function isRunning(pid: number): boolean {
  try {
    // Signal 0 only tests whether the process exists. `EPERM` means that it belongs to another user.
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) === 'EPERM';
  }
}

/** Turns damage, and errors of the file system, into a {@link DataFolderError}. */
function withFolderErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof DamagedFile) {
      throw new DataFolderError(
        `${error.message}. Nothing was changed. Restore all of ${path} from a copy, or use another folder.`,
      );
    }
    if (!(error instanceof Error) || codeOf(error) === undefined) throw error;
    throw new DataFolderError(`${path} cannot be used: ${error.message}. Use another folder.`);
  }
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
