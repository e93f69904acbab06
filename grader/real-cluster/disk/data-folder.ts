/**
 * The folder of `cluster --data`, which keeps a cluster's disks from one start to the next.
 *
 * It has a journal for each server, such as `s1/journal`, and the file `clients` of `named-clients.ts`. These files
 * consist of records, each with a sequence number `n`. The manifest, `cluster.json`, describes the cluster, and notes
 * how far each file went at the last start or stop. Each file has a record before a server first runs, so a missing or
 * empty file is always damage. A folder that is refused stays as it is.
 */
import fs from 'node:fs';
import { dirname, join } from 'node:path';
import { FolderBusy, type FolderLock, isClaim, lockFolder } from '../../base/folder-lock.ts';
import { visible } from '../../base/text/visible.ts';
import { listFolderSync } from '../../sandbox/files/list-folder.ts';
import { isPlain } from '../../sim/json.ts';
import { CLIENTS_FILE } from '../named-clients.ts';
import type { ServiceChoice } from '../service-choice.ts';
import { adoptJournal } from './adopt-journal.ts';
import { JOURNAL } from './journal.ts';
import { countRecords, type RecordCounts } from './record-counts.ts';
import { DamagedFile, draftOf, isSystemError, replaceFile, writeRecords } from './record-file.ts';
import { upgradeFolder } from './upgrade-folder.ts';

const MANIFEST = 'cluster.json';
const FORMAT = 'raft-lab-cluster';
const VERSION = 2;

/** The folder cannot be used. The message says why, and what to do. */
export class DataFolderError extends Error {}

/** The facts that must be the same at each start. */
export interface ClusterShape {
  readonly servers: number;
  /** The service that wrote the commands and snapshots: the kit's store, the reference's, or the submission's. */
  readonly service: ServiceChoice['kind'];
}

interface ClusterManifest extends ClusterShape {
  readonly format: typeof FORMAT;
  readonly version: number;
  /** The counts at the last start or stop. A file that ends earlier has lost data. */
  readonly records: RecordCounts;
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
export async function openDataFolder(path: string, shape: ClusterShape): Promise<DataFolder> {
  // The lock writes into the folder, so a folder of other files is refused first.
  withFolderErrors(path, () => readManifest(path));
  // An error releases the lock. Otherwise it moves on to `close`.
  using opening = new DisposableStack();
  opening.use(await takeLock(path));
  const records = withFolderErrors(path, () => prepareFiles(path, shape));
  const held = opening.move();
  const close = (): void => {
    using _lock = held;
    withFolderErrors(path, () => writeManifest(path, shape, countRecords(path, records)));
  };
  return { path, isNew: Object.values(records).every((count) => count === 0), close };
}

/** Checks the files of a used folder, or creates those of a new one. Notes their counts in the manifest. */
function prepareFiles(path: string, shape: ClusterShape): RecordCounts {
  // The manifest comes first, and lists no file. So the next start takes over after a crash in this function.
  const manifest = readManifest(path) ?? writeManifest(path, shape, {});
  requireShape(path, manifest, shape);
  const journals = Array.from({ length: shape.servers }, (_, place) => `s${place + 1}/${JOURNAL}`);
  const names = [...journals, CLIENTS_FILE];
  for (const name of names) {
    const file = join(path, name);
    const isYetToCreate = manifest.records[name] === undefined && !fs.existsSync(file);
    if (isYetToCreate) writeRecords(file, [{ n: 0 }]);
  }
  const least = Object.fromEntries(names.map((name) => [name, manifest.records[name] ?? 0]));
  if (manifest.version < VERSION) upgradeFolder(path, least);
  if (manifest.service !== shape.service) {
    countRecords(path, least); // A damaged folder must stay as it is.
    for (const name of journals) adoptJournal(dirname(join(path, name)));
  }
  return writeManifest(path, shape, countRecords(path, least)).records;
}

function writeManifest(path: string, shape: ClusterShape, records: RecordCounts): ClusterManifest {
  const manifest: ClusterManifest = { format: FORMAT, version: VERSION, ...shape, records };
  replaceFile(join(path, MANIFEST), `${JSON.stringify(manifest, null, 2)}\n`);
  return manifest;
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
  // A folder with only these counts as empty. A crash during the first start can leave a draft and a lock.
  const harmless = [draftOf(MANIFEST), '.gitignore', '.gitkeep', 'lost+found'];
  const other = names.find((name) => !harmless.includes(name) && !isClaim(name));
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
      `${file} has version ${version}, but this kit reads only versions up to ${VERSION}. Update the kit.`,
    );
  }
  const wrong = (field: string, wanted: string): DamagedFile =>
    new DamagedFile(`${file} does not describe a cluster: "${field}" must be ${wanted}`);
  if (format !== FORMAT) throw wrong('format', `"${FORMAT}"`);
  if (!Number.isInteger(version) || version < 1) {
    throw wrong('version', `a number from 1 to ${VERSION}`);
  }
  if (!Number.isInteger(servers) || servers < 1 || servers > 9) {
    throw wrong('servers', 'a number from 1 to 9');
  }
  if (service !== 'kit' && service !== 'reference' && service !== 'own') {
    throw wrong('service', '"kit", "reference" or "own"');
  }
  if (!isPlain(records) || !Object.values(records).every(Number.isInteger)) {
    throw wrong('records', 'an object with a number for each file');
  }
  // In version 1, the kit's service was the reference's.
  const writer = version === 1 && service === 'kit' ? 'reference' : service;
  return { format, version, servers, service: writer, records };
}

function requireShape(path: string, kept: ClusterShape, wanted: ClusterShape): void {
  if (kept.servers !== wanted.servers) {
    throw new DataFolderError(
      `${path} belongs to a cluster of ${kept.servers}, not ${wanted.servers}. Use --servers ${kept.servers}, or another folder.`,
    );
  }
  const canAdopt = kept.service === 'reference' && wanted.service === 'kit';
  if (kept.service === wanted.service || canAdopt) return;
  const reader = wanted.service === 'own' ? 'yours' : 'the reference service of --reads majority';
  throw new DataFolderError(
    kept.service === 'own'
      ? `${path} has the data of your own service, which the kit's service cannot read. Run your service, without --reads, or use another folder.`
      : `${path} has the data of the kit's service, which ${reader} cannot read. Use --reads log to run the kit's service, or use another folder.`,
  );
}

async function takeLock(path: string): Promise<FolderLock> {
  try {
    return await lockFolder(path);
  } catch (error) {
    throw asFolderError(path, error);
  }
}

function withFolderErrors<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw asFolderError(path, error);
  }
}

/** Turns damage, a busy folder, and errors of the file system into a {@link DataFolderError}. */
function asFolderError(path: string, error: unknown): unknown {
  if (error instanceof DamagedFile) {
    return new DataFolderError(
      `${error.message}. Nothing was changed. Restore all of ${path} from a copy, or use another folder.`,
    );
  }
  if (error instanceof FolderBusy) {
    const owner = visible(error.owner);
    return new DataFolderError(`${path} is in use by ${owner}. Stop that cluster first.`);
  }
  if (!isSystemError(error)) return error;
  return new DataFolderError(
    `${path} cannot be used: ${error.message}. Repair that, or use another folder.`,
  );
}
