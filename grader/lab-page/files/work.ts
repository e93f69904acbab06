/**
 * The student's files, called "the work": the site's skeleton, with the student's changes. Each change is stored in the
 * browser at once. Before a change that could lose code, the files are kept as an earlier version (`history.ts`).
 *
 * Several tabs can share the storage. Each stores only the files that its own user changes, and shows those of the
 * others as they arrive.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { type Feature, type Lab, SERVICE_FILE } from '../../run/lab.ts';
import { counted } from '../../run/report/words.ts';
import type { LabSiteData, SourceFiles } from '../lab-site.ts';
import { changedPaths, changesBetween, type FileChanges, withChanges } from './changes.ts';
import {
  featureOfLayer,
  filesWhere,
  isOfService,
  isTla,
  listOf,
  nameProblem,
} from './file-names.ts';
import { AUTOMATIC, isLargeDeletion, newestOf } from './history.ts';
import { ownZip } from './own-zip.ts';
import {
  changedParts,
  isUntouched,
  partsOfLab,
  WORK_PARTS,
  type WorkPart,
  withParts,
} from './parts.ts';
import type { StorageWindow } from './site-storage.ts';
import type { DownloadedWork, EarlierWork } from './stored-format.ts';
import { WorkError } from './work-error.ts';
import { NewerFormat, type UnsavedWork, WorkStore } from './work-store.ts';

const NOTICES = {
  unsaved:
    "Your changes are not saved, because this browser's storage is full or turned off. Download your work before you leave.",
  newer:
    'Your changes are not saved, because a newer version of this page has stored your work. Download your changes, and reload.',
  damaged:
    'The work in this browser was damaged. Restore an earlier version, or load your last download.',
  full: "Your work is saved, but this browser's storage has no room for earlier versions. Download a copy.",
  conflict: 'Another tab has changed the same file. Its version is among the earlier versions.',
} as const;

const ALL_SAVED: UnsavedWork = { changes: {}, versions: [] };

export type WorkWindow = StorageWindow & Pick<Window, 'addEventListener'>;

/** The lab that the student has open. */
export interface OpenLab {
  readonly lab: Pick<Lab, 'file'>;
  /** The files with a tab. */
  readonly shown: SourceFiles;
  /** The original texts of its TLA+ files. */
  readonly tlaFiles: SourceFiles;
}

export class Work {
  readonly #files = signal<SourceFiles>({});
  readonly #notice = signal<string | null>(null);
  readonly #earlier = signal<readonly EarlierWork[]>([]);
  readonly #downloaded = signal<DownloadedWork | null>(null);
  /** It also changes when another tab changes the work. */
  readonly files: ReadonlySignal<SourceFiles> = this.#files;
  /** A warning that stays as long as it applies. */
  readonly notice: ReadonlySignal<string | null> = this.#notice;
  /** The newest one is the first. */
  readonly earlier: ReadonlySignal<readonly EarlierWork[]> = this.#earlier;
  readonly downloaded: ReadonlySignal<DownloadedWork | null> = this.#downloaded;
  /** True if a file has a text that neither the last download nor the skeleton has. */
  readonly needsDownload = computed(() => {
    const copies = [this.#downloaded.value?.files ?? {}, this.#skeleton];
    return Object.entries(this.#files.value).some(([path, text]) =>
      copies.every((copy) => copy[path] !== text),
    );
  });

  readonly #site: Pick<LabSiteData, 'skeleton' | 'contract'>;
  readonly #store: WorkStore;
  /** The skeleton of lab 3, once that lab has been opened in this visit. */
  #service: SourceFiles | null = null;
  /** The files to start from. Those of lab 3 may be known only from another visit. */
  #skeleton: SourceFiles;
  /** The changes to the skeleton, as this tab last saw them in the storage. */
  #stored: FileChanges = {};
  #unsaved = ALL_SAVED;
  /** While the student keeps deleting in one file: that file, and all files as they were before the first deletion. */
  #deleting: { readonly path: string; readonly files: SourceFiles } | null = null;
  /** The notice that stays for the rest of this visit. A problem with the storage hides it. */
  #lastingNotice: string | null = null;
  /** False until the stored skeleton has been compared with this site's. */
  #isUpToDate = false;

  constructor(site: Pick<LabSiteData, 'skeleton' | 'contract'>, page: WorkWindow = window) {
    this.#site = site;
    this.#store = new WorkStore(page);
    this.#skeleton = site.skeleton;
    this.#sync();
    this.#keepVersion(this.#files.peek(), AUTOMATIC.visit, WORK_PARTS);
    this.#sync();
    // A page that comes back from the browser's history has missed the events of other tabs.
    for (const event of ['storage', 'pageshow']) page.addEventListener(event, () => this.#sync());
    page.addEventListener('beforeunload', (event) => {
      if (Object.keys(this.#unsaved.changes).length > 0) event.preventDefault();
    });
  }

  /** The id of the lab that was open last, also at an earlier visit. */
  get lab(): string | null {
    try {
      return this.#store.lab();
    } catch {
      return null;
    }
  }

  set lab(id: string) {
    try {
      this.#store.saveLab(id);
    } catch {
      // The notice is for the files, which matter more.
    }
  }

  /** Adds the skeleton of lab 3 to the work, or brings it up to date. The page loads it when that lab is opened. */
  addService(skeleton: SourceFiles): void {
    if (this.#service === null) this.#isUpToDate = false;
    this.#service = skeleton;
    this.#skeleton = { ...this.#site.skeleton, ...skeleton };
    this.#sync();
    const mine = this.#files.peek();
    // A version from before lab 3 was begun has no service.
    if (!(SERVICE_FILE in mine)) this.#change(filesWhere(skeleton, (path) => !(path in mine)));
  }

  /** Adds the stubs that labs 2F to 2H need for a feature, if the work has none of them, as after loading a zip. */
  addLayers(feature: Feature): void {
    const isOfLayers = (path: string): boolean => featureOfLayer(path) === feature;
    if (Object.keys(this.#files.peek()).some(isOfLayers)) return;
    this.#change(filesWhere(this.#skeleton, isOfLayers));
  }

  /** Sets the text of a file. Before a large deletion, it keeps a version. */
  write(path: string, text: string): void {
    const files = this.#files.peek();
    if (files[path] === text) return;
    // Holding a key down deletes a lot in many small edits. So deletions in a row count as one, and a version is kept
    // at the edit that makes their sum large.
    const beforeDeleting = this.#deleting?.path === path ? this.#deleting.files : files;
    const oldText = files[path] ?? '';
    const isLargeInSum = (after: string): boolean =>
      isLargeDeletion(beforeDeleting[path] ?? '', after);
    const keep = (before: SourceFiles): void => {
      const parts = changedParts(before, { ...before, [path]: text }, this.#skeleton);
      this.#keepVersion(before, `${AUTOMATIC.deletion} in ${path}`, parts);
    };
    if (isLargeDeletion(oldText, text)) keep(files);
    else if (isLargeInSum(text) && !isLargeInSum(oldText)) keep(beforeDeleting);
    this.#change({ [path]: text });
    // The change has cleared `#deleting`, so any edit but a deletion ends the series.
    if (text.length < oldText.length) this.#deleting = { path, files: beforeDeleting };
  }

  /** Keeps the files with which a step has passed, if it has never passed before. */
  notePassed(files: SourceFiles, lab: Pick<Lab, 'id' | 'file'>, step: number): void {
    try {
      if (!this.#store.notePassed(`${lab.id} ${step}`)) return;
    } catch {
      // A storage without room for this note has none for a version.
      return;
    }
    const judged = partsOfLab(lab).filter((part) => part !== 'practice');
    this.#keepVersion(files, `${AUTOMATIC.step} ${step} of lab ${lab.id}`, judged);
    this.#sync();
  }

  /** @throws WorkError if the name is taken, or cannot be that of a file. */
  add(path: string): void {
    const taken = Object.keys(this.#files.peek()).find(
      (one) => one.toLowerCase() === path.toLowerCase(),
    );
    const problem = taken === undefined ? nameProblem(path) : `There is already a file ${taken}.`;
    if (problem !== null) throw new WorkError(problem);
    this.write(path, '');
  }

  /** Removes a file. For a TLA+ file this is a reset, because the page then shows the lab's original text. */
  remove(path: string): void {
    const reason = `Before ${isTla(path) ? 'resetting' : 'removing'} ${path}`;
    this.#replace((files) => withChanges(files, { [path]: null }), reason);
  }

  reset(): void {
    this.#replace(() => this.#skeleton, 'Before starting again');
  }

  /**
   * The work as {@link restore} would leave it. A version restores the part for which it was kept. If it was kept for
   * several, it restores those of the open lab, and those in which the student has nothing to lose, but never stubs.
   */
  afterRestoring(version: EarlierWork, lab: OpenLab['lab']): SourceFiles {
    const files = this.#files.value;
    const hasWork = (some: SourceFiles, part: WorkPart): boolean =>
      !isUntouched(some, part, this.#skeleton);
    const isChosen = (part: WorkPart): boolean =>
      hasWork(version.files, part) && (partsOfLab(lab).includes(part) || !hasWork(files, part));
    const parts = version.parts.length === 1 ? version.parts : version.parts.filter(isChosen);
    const restored = withParts(files, { files: version.files, parts }, this.#skeleton);
    // A version from before lab 3 was begun has no service, and gets its stubs.
    if (SERVICE_FILE in restored) return restored;
    return { ...filesWhere(this.#skeleton, isOfService), ...restored };
  }

  /** Returns the paths of the files that have changed. */
  restore(version: EarlierWork, lab: OpenLab['lab']): readonly string[] {
    const reason = 'Before restoring an earlier version';
    return this.#replace(() => this.afterRestoring(version, lab), reason).paths;
  }

  /**
   * Loads the files that the student has picked (`load-files.ts`), and returns a message about the result.
   *
   * @throws WorkError
   */
  async load(picked: readonly File[], { lab, shown, tlaFiles }: OpenLab): Promise<string> {
    const [first] = picked;
    if (first === undefined) throw new WorkError('Nothing was loaded: no file was picked.');
    const { readPicked } = await importLoadFiles();
    const apply = await readPicked(picked, this.#files.peek(), {
      parts: partsOfLab(lab),
      shown,
      skeleton: { ...this.#skeleton, ...tlaFiles },
      contract: this.#site.contract,
    });
    this.#sync();
    const { files, sentences } = apply(this.#files.peek());
    const name = picked.length === 1 ? first.name : counted(picked.length, 'file');
    const { isKept } = this.#replace(() => files, `Before loading ${name}`);
    const kept = isKept ? ['Your work so far is among the earlier versions.'] : [];
    return [...sentences, ...kept].join(' ');
  }

  /** The zip file to hand in. It has all of the work, and the contract, so that an editor finds the types. */
  download(): File {
    const downloaded = { time: Date.now(), files: this.#files.peek() };
    this.#downloaded.value = downloaded;
    try {
      this.#store.saveDownloaded(downloaded);
    } catch {
      // A full storage must not prevent the download.
    }
    return ownZip({ ...downloaded.files, ...this.#site.contract });
  }

  /** Replaces the latest files by those that `change` returns, and keeps the old ones as a version. */
  #replace(
    change: (files: SourceFiles) => SourceFiles,
    reason: string,
  ): { readonly paths: readonly string[]; readonly isKept: boolean } {
    this.#sync();
    const before = this.#files.peek();
    const after = change(before);
    const paths = changedPaths(before, after);
    const parts = changedParts(before, after, this.#skeleton);
    const isKept = paths.length > 0 && this.#keepVersion(before, reason, parts);
    this.#change(changesBetween(before, after));
    return { paths, isKept };
  }

  /** Adds an earlier version, which the next {@link #sync} stores. Returns false if it would be only the skeleton. */
  #keepVersion(files: SourceFiles, reason: string, parts: readonly WorkPart[]): boolean {
    if (changedPaths(files, this.#skeleton).length === 0) return false;
    const time = Date.now();
    const [newest] = [...this.#unsaved.versions, ...this.#earlier.peek()];
    // The random fraction keeps apart the versions that two tabs add in the same millisecond.
    const id = Math.max(time, Math.floor(newest?.id ?? 0) + 1) + Math.random() / 2;
    const versions = newestOf([{ id, time, reason, parts, files }, ...this.#unsaved.versions]);
    this.#unsaved = { ...this.#unsaved, versions };
    return true;
  }

  #change(changes: FileChanges): void {
    this.#unsaved = { ...this.#unsaved, changes: { ...this.#unsaved.changes, ...changes } };
    this.#sync();
  }

  /** Reads the storage, stores what is unsaved, and shows the result. A failure of the storage becomes a notice. */
  #sync(): void {
    batch(() => {
      try {
        this.#read();
        this.#save();
        this.#notice.value = this.#store.wasDamaged ? NOTICES.damaged : this.#lastingNotice;
      } catch (error) {
        this.#notice.value = error instanceof NewerFormat ? NOTICES.newer : NOTICES.unsaved;
        const { versions } = this.#unsaved;
        const others = this.#earlier.peek().filter((version) => !versions.includes(version));
        this.#earlier.value = newestOf([...versions, ...others]);
      }
      const files = withChanges(this.#skeleton, { ...this.#stored, ...this.#unsaved.changes });
      if (changedPaths(this.#files.peek(), files).length === 0) return;
      this.#files.value = files;
      this.#deleting = null;
    });
  }

  #read(): void {
    const { skeleton: lastSkeleton, changes } = this.#store.work();
    const service = this.#service ?? filesWhere(lastSkeleton ?? {}, isOfService);
    this.#skeleton = { ...this.#site.skeleton, ...service };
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
      this.#keepVersion(theirs, 'From another tab', parts);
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
      this.#keepVersion(before, 'Before the skeleton changed', changedParts(before, after, old));
    }
    this.#lastingNotice = [
      'The skeleton has changed since your last visit.',
      ...(updated.length === 0 ? [] : [`Updated: ${listOf(updated)}.`]),
      ...(kept.length === 0 ? [] : [`Kept as you wrote it: ${listOf(kept)}.`]),
    ].join(' ');
  }
}

/** Downloads the code that reads picked files, which the first screen does not need. Rejects with a `WorkError`. */
function importLoadFiles(): Promise<typeof import('./load-files.ts')> {
  return import('./load-files.ts').catch(() => {
    throw new WorkError(
      'The part of the page for zip files cannot be loaded. Check your connection, and reload the page.',
    );
  });
}
