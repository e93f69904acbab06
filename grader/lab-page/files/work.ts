/**
 * The student's files, called "the work". Each change is stored in the browser at once. Before a change that could lose
 * code, the files are kept as an earlier version (`history.ts`).
 *
 * Two things besides the student can change the work: another tab, which shares the storage, and a new skeleton on the
 * site. Both are merged in file by file. Every change goes through `#update`, which shows the files, merges, and
 * stores.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Feature } from '../../run/lab.ts';
import { RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { counted } from '../../run/report/words.ts';
import type { LabSiteData, SourceFiles } from '../lab-site.ts';
import { zipWork } from './download.ts';
import {
  featureOfLayer,
  filesWhere,
  isOfService,
  isTla,
  listOf,
  moduleIn,
  nameProblem,
} from './file-names.ts';
import { AUTOMATIC, isLargeDeletion, newestOf, shrinkingLists } from './history.ts';
import { changedPaths, merged } from './merge.ts';
import { WorkError } from './work-error.ts';
import {
  type DownloadedWork,
  type EarlierWork,
  NewerFormat,
  type StorageWindow,
  type StoredWork,
  WorkStore,
} from './work-store.ts';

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

export type WorkWindow = StorageWindow & Pick<Window, 'addEventListener'>;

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
  /** The files to start from. Those of lab 3 may be known only from an earlier visit. */
  #skeleton: SourceFiles;
  /** The files as this tab last saw them in the storage. */
  #stored: SourceFiles;
  /** The earlier versions that are not stored yet. */
  #unstored: readonly EarlierWork[] = [];
  /** While the student keeps deleting in one file: that file, and all files as they were before the first deletion. */
  #deleting: { readonly path: string; readonly files: SourceFiles } | null = null;
  /** The notice that stays for the rest of this visit. A problem with the storage hides it. */
  #lastingNotice: string | null = null;
  /** False until the stored work has been compared with this site's skeleton. */
  #isUpToDate = false;

  constructor(site: Pick<LabSiteData, 'skeleton' | 'contract'>, page: WorkWindow = window) {
    this.#site = site;
    this.#store = new WorkStore(page);
    this.#stored = site.skeleton;
    this.#skeleton = site.skeleton;
    // The first update merges the stored work into the skeleton. The second one stores this visit's version.
    this.#update(site.skeleton);
    this.#keepUnlessSkeleton(this.#files.peek(), AUTOMATIC.visit);
    this.#update(this.#files.peek());
    // A page that comes back from the browser's history has missed the events of other tabs.
    for (const event of ['storage', 'pageshow']) {
      page.addEventListener(event, () => this.#refresh());
    }
    page.addEventListener('beforeunload', (event) => {
      if (changedPaths(this.#stored, this.#files.peek()).length > 0) event.preventDefault();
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
    this.#refresh();
    const mine = this.#files.peek();
    const isBegun = SERVICE_FILE in mine && SERVICE_FILE in this.#skeleton;
    // At the first call of a visit, the next update must compare the work with this skeleton, too.
    if (this.#service === null) this.#isUpToDate = false;
    this.#service = skeleton;
    this.#skeleton = { ...this.#site.skeleton, ...skeleton };
    // `mine` is spread twice, so that the student's files come first in the order, and also keep their text.
    this.#update(isBegun ? mine : { ...mine, ...skeleton, ...mine });
  }

  /** Adds the stubs that labs 2F to 2H need for a feature, if the work has none of them, as after loading a zip. */
  addLayers(feature: Feature): void {
    const isOfLayers = (path: string): boolean => featureOfLayer(path) === feature;
    const mine = this.#files.peek();
    if (Object.keys(mine).some(isOfLayers)) return;
    this.#update({ ...mine, ...filesWhere(this.#skeleton, isOfLayers) });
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
    const reason = `${AUTOMATIC.deletion} in ${path}`;
    if (isLargeDeletion(oldText, text)) {
      this.#keepUnlessSkeleton(files, reason);
    } else if (isLargeInSum(text) && !isLargeInSum(oldText)) {
      this.#keepUnlessSkeleton(beforeDeleting, reason);
    }
    this.#update({ ...files, [path]: text });
    // The update has cleared `#deleting`, so any edit but a deletion ends the series.
    if (text.length < oldText.length) this.#deleting = { path, files: beforeDeleting };
  }

  /** Keeps the files with which a step has passed, if it has never passed before. */
  notePassed(files: SourceFiles, lab: string, step: number): void {
    try {
      if (!this.#store.notePassed(`${lab} ${step}`)) return;
    } catch {
      // A storage without room for this note has none for a version.
      return;
    }
    this.#keepUnlessSkeleton(files, `${AUTOMATIC.step} ${step} of lab ${lab}`);
    this.#update(this.#files.peek());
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
    const { [path]: _, ...others } = this.#files.peek();
    this.#replace(others, `Before ${isTla(path) ? 'resetting' : 'removing'} ${path}`);
  }

  reset(): void {
    this.#replace(this.#skeleton, 'Before starting again');
  }

  restore({ files }: EarlierWork): void {
    this.#replace(files, 'Before restoring an earlier version');
  }

  /**
   * Loads the files that the student has picked, and returns a message about the result. Single files replace those of
   * the same name. A zip file replaces each part of the work that it contains: the Raft, the service or the TLA+
   * module.
   *
   * @param shown - The files of the open lab.
   * @throws WorkError
   */
  async load(picked: readonly File[], shown: SourceFiles = {}): Promise<string> {
    const [first] = picked;
    if (first === undefined) throw new WorkError('Nothing was loaded: no file was picked.');
    const { looseFiles, raftInZip } = await importPickedFiles();
    const isZip = picked.length === 1 && /\.zip$/i.test(first.name);
    const { files, leftOut } = isZip
      ? await raftInZip(first, this.#skeleton)
      : { files: await looseFiles(picked, this.#files.peek(), shown), leftOut: [] };
    const others = isZip ? this.#filesToKeep(files) : this.#files.peek();
    const name = picked.length === 1 ? first.name : counted(picked.length, 'file');
    const isKept = this.#replace({ ...others, ...files }, `Before loading ${name}`);
    return [
      isZip
        ? `Loaded ${counted(Object.keys(files).length, 'file')} from ${name}.`
        : `Loaded ${name}.`,
      ...(leftOut.length === 0 ? [] : [`Left out: ${listOf(leftOut)}.`]),
      ...(isKept ? ['Your work so far is among the earlier versions.'] : []),
    ].join(' ');
  }

  /** The zip file to hand in. It has the contract, so that an editor finds the types, and no examples of a handout. */
  download(): File {
    const downloaded = { time: Date.now(), files: this.#files.peek() };
    this.#downloaded.value = downloaded;
    try {
      this.#store.saveDownloaded(downloaded);
    } catch {
      // A full storage must not prevent the download.
    }
    const mine = filesWhere(this.#files.peek(), (path) => !isTla(path) || moduleIn(path) === path);
    return zipWork({ ...mine, ...this.#site.contract });
  }

  /**
   * Returns the files that the work has after loading a zip, besides the zip's own: all parts that the zip lacks, and
   * the skeleton of the parts that it has. A part is the Raft, the service or a TLA+ file, and is named by its main
   * file.
   */
  #filesToKeep(loaded: SourceFiles): SourceFiles {
    const mine = this.#files.peek();
    const partOf = (path: string): string => {
      if (isTla(path)) return path;
      return isOfService(path) ? SERVICE_FILE : RAFT_FILE;
    };
    const isLoaded = (path: string): boolean => partOf(path) in loaded;
    // `raft-lab pack` leaves out the files of the skeleton that nothing imports yet, so they are added again. A part
    // with a file that the skeleton lacks has a layout of its own, and gets none of them.
    const addedPaths = Object.keys(loaded).filter((path) => !(path in this.#skeleton));
    const partsWithOwnLayout = addedPaths.map(partOf);
    const needsSkeleton = (path: string): boolean =>
      isLoaded(path) && !partsWithOwnLayout.includes(partOf(path));
    return {
      ...filesWhere(this.#skeleton, needsSkeleton),
      ...filesWhere(mine, (path) => !isLoaded(path)),
    };
  }

  /** Replaces all files. Keeps the old ones as a version unless that would add nothing, and returns whether it did. */
  #replace(files: SourceFiles, reason: string): boolean {
    this.#refresh();
    const before = this.#files.peek();
    const differsFrom = (other: SourceFiles): boolean => changedPaths(before, other).length > 0;
    const isWorthKeeping = differsFrom(files) && differsFrom(this.#skeleton);
    if (isWorthKeeping) this.#keepVersion(before, reason);
    this.#update(files);
    return isWorthKeeping;
  }

  /** Keeps a version, unless it is only the skeleton. */
  #keepUnlessSkeleton(files: SourceFiles, reason: string): void {
    if (changedPaths(files, this.#skeleton).length > 0) this.#keepVersion(files, reason);
  }

  /** Adds an earlier version to the list. The next update stores it. */
  #keepVersion(files: SourceFiles, reason: string): void {
    this.#unstored = newestOf([{ time: Date.now(), reason, files }, ...this.#unstored]);
    this.#earlier.value = newestOf([...this.#unstored, ...this.#earlier.peek()]);
  }

  /**
   * Shows the files, and synchronizes them with the storage. A failure of the storage becomes a notice. With the
   * current files as its argument, it only synchronizes.
   *
   * @param readsEarlier - Also reads the earlier versions and the last download. False for a keystroke, which must be
   *   fast.
   */
  #update(files: SourceFiles, readsEarlier = !this.#isUpToDate): void {
    batch(() => {
      this.#show(files);
      try {
        this.#syncWithStorage(readsEarlier);
        this.#notice.value = this.#store.wasDamaged ? NOTICES.damaged : this.#lastingNotice;
      } catch (error) {
        this.#notice.value = error instanceof NewerFormat ? NOTICES.newer : NOTICES.unsaved;
      }
    });
  }

  /** Synchronizes everything with the storage, also the earlier versions and the last download. */
  #refresh(): void {
    const readsEarlier = true;
    this.#update(this.#files.peek(), readsEarlier);
  }

  #show(files: SourceFiles): void {
    if (changedPaths(this.#files.peek(), files).length === 0) return;
    this.#files.value = files;
    this.#deleting = null;
  }

  /** Takes the changes of other tabs from the storage, and stores those of this tab. */
  #syncWithStorage(readsEarlier: boolean): void {
    // Merges the stored files into this tab's.
    const stored = this.#store.work();
    const theirs = stored?.files ?? this.#stored;
    const { files, conflicts } = merged(this.#stored, this.#files.peek(), theirs);
    if (conflicts.length > 0) {
      this.#keepVersion(theirs, 'From another tab');
      this.#lastingNotice = NOTICES.conflict;
    }
    this.#stored = theirs;
    this.#show(files);
    const skeleton = this.#mergeNewSkeleton(stored?.skeleton ?? this.#site.skeleton);
    if (readsEarlier) {
      this.#earlier.value = newestOf([...this.#unstored, ...this.#store.earlier()]);
      this.#downloaded.value = this.#store.downloaded() ?? this.#downloaded.peek();
    }

    // Stores the result. The versions are written too if some are new, or if the work does not fit beside them.
    const work = { files: this.#files.peek(), skeleton };
    const hasNewSkeleton = stored === null || changedPaths(stored.skeleton, skeleton).length > 0;
    const isChanged = hasNewSkeleton || changedPaths(theirs, work.files).length > 0;
    if (this.#unstored.length > 0) {
      this.#saveWithVersions(work);
    } else if (isChanged) {
      const isSaved = this.#store.trySaveWork(work);
      if (!isSaved) this.#saveWithVersions(work);
    }
    this.#stored = work.files;
    this.#isUpToDate = true;
  }

  /** Stores the work with its earlier versions, and drops versions if the storage is full. */
  #saveWithVersions(work: StoredWork): void {
    const versions = newestOf([...this.#unstored, ...this.#store.earlier()]);
    this.#store.save(work, shrinkingLists(versions, this.#unstored));
    this.#unstored = [];
    this.#earlier.value = this.#store.earlier();
    if (this.#earlier.peek().length === 0 && versions.length > 0)
      this.#lastingNotice = NOTICES.full;
  }

  /**
   * Once in a visit, compares the site's skeleton with the `stored` one, on which the work is based. Files that the
   * student has not touched get their new text. Returns the skeleton to store with the work.
   */
  #mergeNewSkeleton(stored: SourceFiles): SourceFiles {
    if (this.#isUpToDate) return stored;
    const service = this.#service ?? filesWhere(stored, isOfService);
    // If the stored skeleton has no service yet, the service's files must not count as changed.
    const base = SERVICE_FILE in stored ? stored : { ...stored, ...service };
    const [mine, skeleton] = [this.#files.peek(), { ...this.#site.skeleton, ...service }];
    this.#skeleton = skeleton;
    const { files, conflicts } = merged(base, mine, skeleton);
    const updated = changedPaths(mine, files);
    this.#show(files);
    const isUntouched = changedPaths(base, mine).length === 0;
    if (isUntouched || updated.length + conflicts.length === 0) return skeleton;
    if (updated.length > 0) this.#keepVersion(mine, 'Before the skeleton changed');
    this.#lastingNotice = [
      'The skeleton has changed since your last visit.',
      ...(updated.length === 0 ? [] : [`Updated: ${listOf(updated)}.`]),
      ...(conflicts.length === 0 ? [] : [`Kept as you wrote it: ${listOf(conflicts)}.`]),
    ].join(' ');
    return skeleton;
  }
}

/** Downloads the code that reads picked files, which the first screen does not need. Rejects with a `WorkError`. */
function importPickedFiles(): Promise<typeof import('./picked-files.ts')> {
  return import('./picked-files.ts').catch(() => {
    throw new WorkError(
      'The part of the page for zip files cannot be loaded. Check your connection, and reload the page.',
    );
  });
}
