/**
 * Reads and writes the student's files ("the work") in the browser's `localStorage`.
 *
 * Three keys hold JSON with a version number: `work` has the current files, `earlier` their earlier versions, and
 * `downloaded` the files at the last download. The keys `lab` and `passed` hold plain text.
 */
import { isRecord } from '../../base/objects.ts';
import type { SourceFiles } from '../lab-site.ts';

/** The version of the stored format. A page never overwrites a later one. */
const VERSION = 1;

export interface StoredWork {
  readonly files: SourceFiles;
  /** The skeleton that the work is based on. It tells which files the student has not touched. */
  readonly skeleton: SourceFiles;
}

/** An earlier version of the work. */
export interface EarlierWork {
  /** In milliseconds since 1970. */
  readonly time: number;
  /** Why the version was kept, such as `Before loading raft.zip`. */
  readonly reason: string;
  readonly files: SourceFiles;
}

/** The work at its last download. */
export type DownloadedWork = Omit<EarlierWork, 'reason'>;

/** The window of the page. Tests have their own. */
export interface StorageWindow {
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem'>;
  readonly location: Pick<Location, 'pathname'>;
}

/** Thrown for data that a newer page has stored. */
export class NewerFormat extends Error {}

/** The methods throw the browser's error if the storage is denied or full. */
export class WorkStore {
  /** True if data could not be read, and was moved to a key that ends in `:damaged`. */
  wasDamaged = false;
  /** A function, because merely reading `localStorage` throws if the browser denies it. */
  readonly #storage: () => StorageWindow['localStorage'];
  readonly #prefix: string;

  constructor(page: StorageWindow) {
    this.#storage = () => page.localStorage;
    // Several sites can share an origin, and with it the storage. So each key has the page's folder in it.
    this.#prefix = `raft-lab:${page.location.pathname.replace(/[^/]*$/, '')}`;
  }

  work(): StoredWork | null {
    return this.#read('work', ({ files, skeleton }) =>
      isFiles(files) && isFiles(skeleton) ? { files, skeleton } : null,
    );
  }

  /** The files, or the stored text if they cannot be read. Unlike {@link work}, it changes nothing. */
  peekWork(): SourceFiles | string {
    const text = this.#storage().getItem(`${this.#prefix}:work`) ?? '';
    const { files } = recordIn(text);
    return isFiles(files) ? files : text;
  }

  earlier(): readonly EarlierWork[] {
    const list = this.#read('earlier', ({ versions }) =>
      Array.isArray(versions) && versions.every(isVersion) ? versions : null,
    );
    return list ?? [];
  }

  /** The last download. It only serves to remind the student, so a damaged record counts as none. */
  downloaded(): DownloadedWork | null {
    const { time, files } = recordIn(this.#storage().getItem(`${this.#prefix}:downloaded`) ?? '');
    return isTime(time) && isFiles(files) ? { time, files } : null;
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

  /** Notes that a step has passed. Returns whether that is new. */
  notePassed(step: string): boolean {
    const key = `${this.#prefix}:passed`;
    const steps = this.#storage().getItem(key)?.split(',') ?? [];
    if (steps.includes(step)) return false;
    this.#storage().setItem(key, [...steps, step].join());
    return true;
  }

  /** Returns false if the work does not fit beside the stored versions. */
  trySaveWork(work: StoredWork): boolean {
    return this.#tryWrite('work', work);
  }

  /**
   * Stores the work, and as many earlier versions as fit beside it. If the work does not fit at all, it throws, and
   * stores the versions again that it had dropped to make room.
   *
   * @param lists - Shorter and shorter lists of versions. If not even the last one fits, the stored work stays.
   */
  save(work: StoredWork, lists: readonly (readonly EarlierWork[])[]): void {
    if (this.#tryWrite('earlier', { versions: lists[0] }) && this.trySaveWork(work)) return;
    // The storage is full. The shortest list makes room for the work.
    this.#write('earlier', { versions: lists.at(-1) });
    try {
      if (this.trySaveWork(work)) return;
      // The record of the last download is a copy of all files, so it goes next.
      this.#write('downloaded', {});
      this.#write('work', work);
    } finally {
      // Stores the longest list that fits into the remaining room.
      for (const versions of lists) {
        if (this.#tryWrite('earlier', { versions })) break;
      }
    }
  }

  #tryWrite(name: string, data: object): boolean {
    try {
      this.#write(name, data);
      return true;
    } catch {
      return false;
    }
  }

  #write(name: string, data: object): void {
    this.#storage().setItem(
      `${this.#prefix}:${name}`,
      JSON.stringify({ version: VERSION, ...data }),
    );
  }

  /**
   * Reads a key. Returns `null` if it is empty or damaged, and moves damaged text to another key.
   *
   * @param dataIn - Checks the parsed JSON, and returns the data in it, or `null` if it is damaged.
   */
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

/** Parses JSON into an object. The object is empty if the text is no JSON. */
function recordIn(text: string): Record<string, unknown> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

function isVersion(value: unknown): value is EarlierWork {
  if (!isRecord(value)) return false;
  return isTime(value['time']) && typeof value['reason'] === 'string' && isFiles(value['files']);
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && !Number.isNaN(new Date(value).getTime());
}

function isFiles(value: unknown): value is SourceFiles {
  return isRecord(value) && Object.values(value).every((text) => typeof text === 'string');
}
