/**
 * The student's files, called "the work": the site's skeleton, with the student's changes. Each change is stored in the
 * browser at once. Before a change that could lose code, the files are kept as an earlier version (`history.ts`).
 *
 * Several tabs can share the storage. Each stores only the files that its own user changes, and shows those of the
 * others as they arrive.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { counted } from '../../base/text/words.ts';
import { type Feature, type Lab, SERVICE_FILE } from '../../run/lab.ts';
import type { LabSiteData, SourceFiles } from '../lab-site.ts';
import {
  type ChangeAuthor,
  changedPaths,
  changesBetween,
  type FileChanges,
  type FileEdit,
  withChanges,
} from './changes.ts';
import { featureOfLayer, filesWhere, isOfService, isTla, nameProblem } from './file-names.ts';
import { AUTOMATIC, isLargeDeletion, newestOf } from './history.ts';
import { ownZip } from './own-zip.ts';
import { changedParts, partsOfLab, WORK_PARTS, type WorkPart } from './parts.ts';
import { NO_PROGRESS, type PartProgress, type WorkProgress } from './progress.ts';
import { withRestored } from './restore.ts';
import type { StorageWindow } from './site-storage.ts';
import { judgedPart, type LabStep, StepRecord } from './step-record.ts';
import type { DownloadedWork, EarlierWork } from './stored-format.ts';
import { WorkError } from './work-error.ts';
import { describeNewSkeleton, NOTICES } from './work-notices.ts';
import { NewerFormat, type UnsavedWork, WorkStore } from './work-store.ts';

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

/** The work when a round begins. */
export interface PlayedWork {
  readonly files: SourceFiles;
  readonly progress: WorkProgress;
}

/** A command that replaces files. */
interface ReplacingCommand extends Pick<EarlierWork, 'reason' | 'paths'> {
  readonly author: ChangeAuthor;
  /** The progress of a part afterwards. Without it, the progress stays. */
  readonly progressOf?: ((part: WorkPart) => PartProgress) | undefined;
}

export class Work {
  readonly #edits = signal<readonly FileEdit[]>([]);
  /** The latest change of {@link files}, with the author for each file. */
  readonly edits: ReadonlySignal<readonly FileEdit[]> = this.#edits;
  readonly steps: StepRecord;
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
    this.steps = new StepRecord(this.#store);
    this.#skeleton = site.skeleton;
    this.#sync();
    this.#keepVersion({ ...this.snapshot(), reason: AUTOMATIC.visit, parts: WORK_PARTS });
    this.#sync();
    // A page that comes back from the browser's history has missed the events of other tabs.
    for (const event of ['storage', 'pageshow']) page.addEventListener(event, () => this.#sync());
    page.addEventListener('beforeunload', (event) => {
      if (Object.keys(this.#unsaved.changes).length > 0) event.preventDefault();
    });
  }

  /** The id of the lab that was open last, also at an earlier visit. */
  get lab(): string | null {
    return this.#store.lab();
  }

  set lab(id: string) {
    this.#store.saveLab(id);
  }

  /** Adds the skeleton of lab 3 to the work, or brings it up to date. The page loads it when that lab is opened. */
  addService(skeleton: SourceFiles): void {
    if (this.#service === null) this.#isUpToDate = false;
    this.#service = skeleton;
    this.#skeleton = { ...this.#site.skeleton, ...skeleton };
    this.#sync();
    const mine = this.#files.peek();
    // A version from before lab 3 was begun has no service.
    if (!(SERVICE_FILE in mine))
      this.#change(
        filesWhere(skeleton, (path) => !(path in mine)),
        'page',
      );
  }

  /** Adds the stubs that labs 2F to 2H need for a feature, if the work has none of them, as after loading a zip. */
  addLayers(feature: Feature): void {
    const isOfLayers = (path: string): boolean => featureOfLayer(path) === feature;
    if (Object.keys(this.#files.peek()).some(isOfLayers)) return;
    this.#change(filesWhere(this.#skeleton, isOfLayers), 'page');
  }

  /**
   * Sets the text of a file. Before a large deletion, it keeps a version.
   *
   * @param tail - See {@link FileEdit.tail}.
   */
  write(path: string, text: string, tail?: number): void {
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
      this.#keepVersion({
        files: before,
        reason: `${AUTOMATIC.deletion} in ${path}`,
        parts,
        paths: [path],
      });
    };
    if (isLargeDeletion(oldText, text)) keep(files);
    else if (isLargeInSum(text) && !isLargeInSum(oldText)) keep(beforeDeleting);
    if (tail !== undefined) this.#store.saveTypedTail(path, tail);
    this.#change({ [path]: text }, 'user');
    // The change has cleared `#deleting`, so any edit but a deletion ends the series.
    if (text.length < oldText.length) this.#deleting = { path, files: beforeDeleting };
  }

  snapshot(): PlayedWork {
    return { files: this.#files.peek(), progress: this.steps.progress };
  }

  /** Notes the result of a step, and keeps a version when the student's own code first passes it. */
  noteStep({ files, progress }: PlayedWork, step: LabStep, isPassed: boolean): void {
    if (!this.steps.note(step, isPassed, progress)) return;
    const reason = `${AUTOMATIC.step} ${step.number} of lab ${step.lab.id}`;
    this.#keepVersion({ files, reason, parts: [judgedPart(step)], progress: this.steps.progress });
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
    this.#replace((files) => withChanges(files, { [path]: null }), {
      reason,
      paths: [path],
      author: 'user',
    });
  }

  reset(): void {
    this.#replace(() => this.#skeleton, {
      reason: 'Before starting again',
      author: 'user',
      progressOf: () => NO_PROGRESS,
    });
  }

  /** The work as {@link restore} would leave it. */
  afterRestoring(version: EarlierWork, lab: OpenLab['lab']): SourceFiles {
    return withRestored(this.#files.value, version, { lab, skeleton: this.#skeleton });
  }

  /** Returns the paths of the files that have changed. */
  restore(version: EarlierWork, lab: OpenLab['lab']): readonly string[] {
    const { paths, progress } = version;
    // A file that comes back after a slip leaves the progress as it is.
    const keepsProgress = paths !== undefined && progress === undefined;
    return this.#replace(() => this.afterRestoring(version, lab), {
      reason: 'Before restoring an earlier version',
      paths,
      author: 'user',
      progressOf: keepsProgress ? undefined : (part) => progress?.[part] ?? NO_PROGRESS,
    }).paths;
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
    const { files, paths, sentences } = apply(this.#files.peek());
    const name = picked.length === 1 ? first.name : counted(picked.length, 'file');
    const { isKept } = this.#replace(() => files, {
      reason: `Before loading ${name}`,
      paths,
      author: 'file',
      progressOf: () => ({ loadedAt: Date.now(), steps: {} }),
    });
    const kept = isKept ? ['Your work so far is among the earlier versions.'] : [];
    return [...sentences, ...kept].join(' ');
  }

  /** The zip file to hand in. It has all of the work, and the contract, so that an editor finds the types. */
  download(): File {
    const downloaded = { time: Date.now(), files: this.#files.peek() };
    this.#downloaded.value = downloaded;
    this.#store.saveDownloaded(downloaded);
    return ownZip({ ...downloaded.files, ...this.#site.contract });
  }

  /** Replaces the latest files by those that `change` returns, and keeps the old ones as a version. */
  #replace(
    change: (files: SourceFiles) => SourceFiles,
    { author, progressOf, ...about }: ReplacingCommand,
  ): { readonly paths: readonly string[]; readonly isKept: boolean } {
    this.#sync();
    const before = this.#files.peek();
    const after = change(before);
    const paths = changedPaths(before, after);
    const parts = changedParts(before, after, this.#skeleton);
    const progress = progressOf && this.steps.progress;
    const isKept =
      paths.length > 0 && this.#keepVersion({ ...about, files: before, parts, progress });
    if (progressOf !== undefined) this.steps.replace(parts, progressOf);
    this.#change(changesBetween(before, after), author);
    return { paths, isKept };
  }

  /** Adds an earlier version, which the next {@link #sync} stores. Returns false if it would be only the skeleton. */
  #keepVersion(version: Omit<EarlierWork, 'id' | 'time'>): boolean {
    if (changedPaths(version.files, this.#skeleton).length === 0) return false;
    const time = Date.now();
    const [newest] = [...this.#unsaved.versions, ...this.#earlier.peek()];
    // The random fraction keeps apart the versions that two tabs add in the same millisecond.
    const id = Math.max(time, Math.floor(newest?.id ?? 0) + 1) + Math.random() / 2;
    const versions = newestOf([{ id, time, ...version }, ...this.#unsaved.versions]);
    this.#unsaved = { ...this.#unsaved, versions };
    return true;
  }

  #change(changes: FileChanges, author: ChangeAuthor): void {
    this.#unsaved = { ...this.#unsaved, changes: { ...this.#unsaved.changes, ...changes } };
    this.#sync(Object.keys(changes).map((path) => ({ path, author })));
  }

  /**
   * Reads the storage, stores what is unsaved, and shows the result. A failure of the storage becomes a notice.
   *
   * @param own - The changes that this tab has just made.
   */
  #sync(own: readonly FileEdit[] = []): void {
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
      const paths = overwritten.map(([path]) => path);
      this.#keepVersion({ files: theirs, reason: 'From another tab', parts, paths });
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
      this.#keepVersion({
        ...this.snapshot(),
        files: before,
        reason: 'Before the skeleton changed',
        parts,
      });
    }
    this.#lastingNotice = describeNewSkeleton(updated, kept);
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
