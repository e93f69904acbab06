/**
 * Keeps the files of one tab in step with the browser's storage. It holds the changes and earlier versions that are not
 * stored yet, and tries again at each occasion. `work.ts` has the student's commands.
 *
 * Several tabs can share the storage. Each stores only the files that its own user changes, and shows those of the
 * others as they arrive.
 */

import { batch, type ReadonlySignal, signal } from '@preact/signals';
import type { SourceFiles } from '../lab-site.ts';
import {
  type ChangeAuthor,
  changedPaths,
  type FileChanges,
  type FileEdit,
  withChanges,
} from './changes.ts';
import { filesWhere, isOfService } from './file-names.ts';
import { newestOf } from './history.ts';
import { changedParts } from './parts.ts';
import type { StepRecord } from './step-record.ts';
import type { DownloadedWork, EarlierWork } from './stored-format.ts';
import { describeNewSkeleton, NOTICES } from './work-notices.ts';
import { NewerFormat, type UnsavedWork, type WorkStore } from './work-store.ts';

const ALL_SAVED: UnsavedWork = { changes: {}, versions: [] };

export class SharedWork {
  readonly #edits = signal<readonly FileEdit[]>([]);
  readonly #files = signal<SourceFiles>({});
  readonly #notice = signal<string | null>(null);
  readonly #earlier = signal<readonly EarlierWork[]>([]);
  readonly #downloaded = signal<DownloadedWork | null>(null);
  // `Work` publishes these signals, and describes them.
  readonly edits: ReadonlySignal<readonly FileEdit[]> = this.#edits;
  readonly files: ReadonlySignal<SourceFiles> = this.#files;
  readonly notice: ReadonlySignal<string | null> = this.#notice;
  readonly earlier: ReadonlySignal<readonly EarlierWork[]> = this.#earlier;
  readonly downloaded: ReadonlySignal<DownloadedWork | null> = this.#downloaded;

  readonly #siteSkeleton: SourceFiles;
  readonly #store: WorkStore;
  readonly #steps: StepRecord;
  /** The skeleton of lab 3, once that lab has been opened in this visit. */
  #service: SourceFiles | null = null;
  /** The files to start from. Those of lab 3 may be known only from another visit. */
  #skeleton: SourceFiles;
  /** The changes to the skeleton, as this tab last saw them in the storage. */
  #stored: FileChanges = {};
  #unsaved = ALL_SAVED;
  /** The notice that stays for the rest of this visit. A problem with the storage hides it. */
  #lastingNotice: string | null = null;
  /** False until the stored skeleton has been compared with this site's. */
  #isUpToDate = false;

  constructor(skeleton: SourceFiles, store: WorkStore, steps: StepRecord) {
    this.#siteSkeleton = skeleton;
    this.#skeleton = skeleton;
    this.#store = store;
    this.#steps = steps;
  }

  get skeleton(): SourceFiles {
    return this.#skeleton;
  }

  get hasUnsavedChanges(): boolean {
    return Object.keys(this.#unsaved.changes).length > 0;
  }

  /** Adds the skeleton of lab 3, or brings it up to date. */
  addService(skeleton: SourceFiles): void {
    if (this.#service === null) this.#isUpToDate = false;
    this.#service = skeleton;
    this.#skeleton = { ...this.#siteSkeleton, ...skeleton };
    this.sync();
  }

  noteDownload(downloaded: DownloadedWork): void {
    this.#downloaded.value = downloaded;
    this.#store.saveDownloaded(downloaded);
  }

  /** Adds an earlier version, which the next {@link sync} stores. Returns false if it would be only the skeleton. */
  keepVersion(version: Omit<EarlierWork, 'id' | 'time'>): boolean {
    if (changedPaths(version.files, this.#skeleton).length === 0) return false;
    const time = Date.now();
    const [newest] = [...this.#unsaved.versions, ...this.#earlier.peek()];
    // The random fraction keeps apart the versions that two tabs add in the same millisecond.
    const id = Math.max(time, Math.floor(newest?.id ?? 0) + 1) + Math.random() / 2;
    const versions = newestOf([{ id, time, ...version }, ...this.#unsaved.versions]);
    this.#unsaved = { ...this.#unsaved, versions };
    return true;
  }

  /** Changes files, and stores them. */
  change(changes: FileChanges, author: ChangeAuthor): void {
    this.#unsaved = { ...this.#unsaved, changes: { ...this.#unsaved.changes, ...changes } };
    this.sync(Object.keys(changes).map((path) => ({ path, author })));
  }

  /**
   * Reads the storage, stores what is unsaved, and shows the result. A failure of the storage becomes a notice.
   *
   * @param own - The changes that this tab has just made.
   */
  sync(own: readonly FileEdit[] = []): void {
    const edits = [...own];
    batch(() => {
      try {
        const known = this.#stored;
        this.#read();
        for (const path of changedPaths(known, this.#stored))
          edits.push({ path, author: 'tab', tail: this.#store.typedTail(path) });
        this.#save();
        this.#notice.value = this.#store.wasDamaged ? NOTICES.damaged : this.#lastingNotice;
      } catch (error) {
        this.#notice.value = error instanceof NewerFormat ? NOTICES.newer : NOTICES.unsaved;
        const { versions } = this.#unsaved;
        const others = this.#earlier.peek().filter((version) => !versions.includes(version));
        this.#earlier.value = newestOf([...versions, ...others]);
      }
      const files = withChanges(this.#skeleton, { ...this.#stored, ...this.#unsaved.changes });
      const paths = changedPaths(this.#files.peek(), files);
      if (paths.length === 0) return;
      this.#files.value = files;
      // A file that nobody has changed has followed the skeleton.
      this.#edits.value = paths.map(
        (path) => edits.find((edit) => edit.path === path) ?? { path, author: 'page' },
      );
    });
  }

  #read(): void {
    const { skeleton: lastSkeleton, changes } = this.#store.work();
    const service = this.#service ?? filesWhere(lastSkeleton ?? {}, isOfService);
    this.#skeleton = { ...this.#siteSkeleton, ...service };
    this.#earlier.value = this.#store.earlier();
    const downloaded = this.#store.downloaded();
    const isNewer = (downloaded?.time ?? 0) > (this.#downloaded.peek()?.time ?? 0);
    if (isNewer) this.#downloaded.value = downloaded;

    // This tab is about to overwrite a text that its user has never seen.
    const overwritten = Object.entries(this.#unsaved.changes).filter(
      ([path, text]) => changes[path] !== this.#stored[path] && changes[path] !== text,
    );
    this.#stored = changes;
    if (overwritten.length > 0) {
      const theirs = withChanges(this.#skeleton, changes);
      const parts = changedParts(
        theirs,
        withChanges(theirs, Object.fromEntries(overwritten)),
        this.#skeleton,
      );
      const paths = overwritten.map(([path]) => path);
      this.keepVersion({ files: theirs, reason: 'From another tab', parts, paths });
      this.#lastingNotice = NOTICES.conflict;
    }

    if (this.#isUpToDate) return;
    if (lastSkeleton !== null) this.#announceSkeleton({ ...service, ...lastSkeleton });
    const isNew = lastSkeleton === null || changedPaths(lastSkeleton, this.#skeleton).length > 0;
    if (isNew) this.#store.saveSkeleton(this.#skeleton);
    this.#isUpToDate = true;
  }

  #save(): void {
    const { changes, versions } = this.#unsaved;
    if (versions.length === 0 && Object.keys(changes).length === 0) return;
    const hasVersions = versions.length + this.#earlier.peek().length > 0;
    this.#store.save(this.#unsaved, this.#skeleton);
    this.#unsaved = ALL_SAVED;
    this.#stored = this.#store.work().changes;
    this.#earlier.value = this.#store.earlier();
    if (hasVersions && this.#earlier.peek().length === 0) this.#lastingNotice = NOTICES.full;
  }

  /** Tells the student which files have followed a new skeleton. Only those that the student has not touched do. */
  #announceSkeleton(old: SourceFiles): void {
    const [before, after] = [
      withChanges(old, this.#stored),
      withChanges(this.#skeleton, this.#stored),
    ];
    const updated = changedPaths(before, after);
    const kept = changedPaths(old, this.#skeleton).filter(
      (path) => after[path] !== this.#skeleton[path],
    );
    if (Object.keys(this.#stored).length === 0 || updated.length + kept.length === 0) return;
    if (updated.length > 0) {
      const parts = changedParts(before, after, old);
      this.keepVersion({
        files: before,
        progress: this.#steps.progress,
        reason: 'Before the skeleton changed',
        parts,
      });
    }
    this.#lastingNotice = describeNewSkeleton(updated, kept);
  }
}
