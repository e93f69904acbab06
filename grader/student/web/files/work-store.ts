/** The work in the browser's storage, and its format. */
import { isRecord } from '../../../trace/json.ts';
import type { SourceFiles } from '../lab-site.ts';

/** The version of the stored format. A page never overwrites a later one. */
const VERSION = 1;

export interface StoredWork {
  readonly files: SourceFiles;
  /** The skeleton that the work is based on. It tells which files the student has not touched. */
  readonly skeleton: SourceFiles;
}

/** Work that something has replaced. */
export interface EarlierWork {
  /** In milliseconds since 1970. */
  readonly time: number;
  /** `Before loading raft.zip` */
  readonly reason: string;
  readonly files: SourceFiles;
}

/** The work at its last download. */
export type DownloadedWork = Omit<EarlierWork, 'reason'>;

export type BrowserStorage = Pick<Storage, 'getItem' | 'setItem'>;

/** Thrown for data that a newer page has stored. */
export class NewerFormat extends Error {}

/** All methods throw the browser's error if the storage is denied or full. */
export class WorkStore {
  /** True if data could not be read, and was moved to a key that ends in `:damaged`. */
  wasDamaged = false;
  readonly #storage: () => BrowserStorage;
  readonly #prefix: string;

  /** @param site - The folder of the site. Several sites can share an origin, and with it the storage. */
  constructor(storage: () => BrowserStorage, site: string) {
    this.#storage = storage;
    this.#prefix = `raft-lab:${site}`;
  }

  work(): StoredWork | null {
    return this.#read('work', ({ files, skeleton }) =>
      isFiles(files) && isFiles(skeleton) ? { files, skeleton } : null,
    );
  }

  earlier(): readonly EarlierWork[] {
    const list = this.#read('earlier', ({ versions }) =>
      Array.isArray(versions) && versions.every((one) => isFiles(one?.files)) ? versions : null,
    );
    return list ?? [];
  }

  /** It is only a reminder, so one that cannot be read counts as none. */
  downloaded(): DownloadedWork | null {
    const { time, files } = recordIn(this.#storage().getItem(`${this.#prefix}:downloaded`) ?? '');
    const isTime = typeof time === 'number' && !Number.isNaN(new Date(time).getTime());
    return isTime && isFiles(files) ? { time, files } : null;
  }

  saveDownloaded(downloaded: DownloadedWork): void {
    this.#write('downloaded', downloaded);
  }

  /** The id of the lab that was open last. */
  lab(): string | null {
    return this.#storage().getItem(`${this.#prefix}:lab`);
  }

  saveLab(id: string): void {
    this.#storage().setItem(`${this.#prefix}:lab`, id);
  }

  saveWork(work: StoredWork): void {
    this.#write('work', work);
  }

  saveEarlier(versions: readonly EarlierWork[]): void {
    this.#write('earlier', { versions });
  }

  #write(name: string, data: object): void {
    this.#storage().setItem(
      `${this.#prefix}:${name}`,
      JSON.stringify({ version: VERSION, ...data }),
    );
  }

  #read<Data>(name: string, dataIn: (stored: Record<string, unknown>) => Data | null): Data | null {
    const key = `${this.#prefix}:${name}`;
    const text = this.#storage().getItem(key);
    if (!text) return null;
    const stored = recordIn(text);
    if (Number(stored['version']) > VERSION) throw new NewerFormat();
    const data = dataIn(stored);
    if (data !== null) return data;
    this.#storage().setItem(`${key}:damaged`, text);
    this.#storage().setItem(key, '');
    this.wasDamaged = true;
    return null;
  }
}

function recordIn(text: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

function isFiles(value: unknown): value is SourceFiles {
  return isRecord(value) && Object.values(value).every((text) => typeof text === 'string');
}
