/**
 * The student's files, called "the work": the site's skeleton, with the student's changes. Each change is stored in the
 * browser at once. Before a change that could lose code, the files are kept as an earlier version (`history.ts`).
 *
 * This file has the student's commands. `shared-work.ts` stores their results, and merges those of other tabs.
 */

import { computed, type ReadonlySignal } from '@preact/signals';
import { counted } from '../../base/text/words.ts';
import { type Feature, isServiceLab, type Lab, SERVICE_FILE } from '../../run/lab.ts';
import type { LabSiteData, SourceFiles } from '../lab-site.ts';
import {
  type ChangeAuthor,
  changedPaths,
  changesBetween,
  type FileEdit,
  withChanges,
} from './changes.ts';
import { featureOfLayer, filesWhere, isOfService, isTla, nameProblem } from './file-names.ts';
import { AUTOMATIC, isLargeDeletion } from './history.ts';
import { ownZip } from './own-zip.ts';
import { changedParts, partsOfLab, WORK_PARTS, type WorkPart } from './parts.ts';
import { NO_PROGRESS, type PartProgress, type WorkProgress } from './progress.ts';
import { withRestored } from './restore.ts';
import { SharedWork } from './shared-work.ts';
import type { StorageWindow } from './site-storage.ts';
import { judgedPart, type LabStep, StepRecord } from './step-record.ts';
import type { DownloadedWork, EarlierWork } from './stored-format.ts';
import { WorkError } from './work-error.ts';
import { WorkStore } from './work-store.ts';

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

/** Several deletions in a row in one file. */
interface DeletionSeries {
  readonly path: string;
  /** All files before the first deletion. */
  readonly before: SourceFiles;
  /** All files after the last one. Any other change replaces this object, and so ends the series. */
  readonly after: SourceFiles;
}

export class Work {
  /** It also changes when another tab changes the work. */
  readonly files: ReadonlySignal<SourceFiles>;
  /** The latest change of {@link files}, with the author for each file. */
  readonly edits: ReadonlySignal<readonly FileEdit[]>;
  /** A warning that stays as long as it applies. */
  readonly notice: ReadonlySignal<string | null>;
  /** The newest one is the first. */
  readonly earlier: ReadonlySignal<readonly EarlierWork[]>;
  readonly downloaded: ReadonlySignal<DownloadedWork | null>;
  readonly steps: StepRecord;
  /** True if a file has a text that neither the last download nor the skeleton has. */
  readonly needsDownload = computed(() => {
    const copies = [this.downloaded.value?.files ?? {}, this.#shared.skeleton];
    return Object.entries(this.files.value).some(([path, text]) =>
      copies.every((copy) => copy[path] !== text),
    );
  });

  readonly #site: Pick<LabSiteData, 'skeleton' | 'contract'>;
  readonly #store: WorkStore;
  readonly #shared: SharedWork;
  #deleting: DeletionSeries | null = null;

  constructor(site: Pick<LabSiteData, 'skeleton' | 'contract'>, page: WorkWindow = window) {
    this.#site = site;
    this.#store = new WorkStore(page);
    this.steps = new StepRecord(this.#store);
    const shared = new SharedWork(site.skeleton, this.#store, this.steps);
    this.#shared = shared;
    this.files = shared.files;
    this.edits = shared.edits;
    this.notice = shared.notice;
    this.earlier = shared.earlier;
    this.downloaded = shared.downloaded;

    shared.sync();
    shared.keepVersion({ ...this.snapshot(), reason: AUTOMATIC.visit, parts: WORK_PARTS });
    shared.sync();
    // A page that comes back from the browser's history has missed the events of other tabs.
    for (const event of ['storage', 'pageshow']) page.addEventListener(event, () => shared.sync());
    page.addEventListener('beforeunload', (event) => {
      if (shared.hasUnsavedChanges) event.preventDefault();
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
    this.#shared.addService(skeleton);
    const mine = this.files.peek();
    // A version from before lab 3 was begun has no service.
    if (!(SERVICE_FILE in mine))
      this.#shared.change(
        filesWhere(skeleton, (path) => !(path in mine)),
        'page',
      );
  }

  /** Adds the stubs that labs 2F to 2H need for a feature, if the work has none of them, as after loading a zip. */
  addLayers(feature: Feature): void {
    const isOfLayers = (path: string): boolean => featureOfLayer(path) === feature;
    if (Object.keys(this.files.peek()).some(isOfLayers)) return;
    this.#shared.change(filesWhere(this.#shared.skeleton, isOfLayers), 'page');
  }

  /**
   * Sets the text of a file. Before a large deletion, it keeps a version.
   *
   * @param tail - See {@link FileEdit.tail}.
   */
  write(path: string, text: string, tail?: number): void {
    const files = this.files.peek();
    if (files[path] === text) return;
    // Holding a key down deletes a lot in many small edits. So deletions in a row count as one, and a version is kept
    // at the edit that makes their sum large.
    const series = this.#deleting;
    const beforeDeleting = series?.path === path && series.after === files ? series.before : files;
    const oldText = files[path] ?? '';
    const isLargeInSum = (after: string): boolean =>
      isLargeDeletion(beforeDeleting[path] ?? '', after);
    const keep = (before: SourceFiles): void => {
      const parts = changedParts(before, { ...before, [path]: text }, this.#shared.skeleton);
      this.#shared.keepVersion({
        files: before,
        reason: `${AUTOMATIC.deletion} in ${path}`,
        parts,
        paths: [path],
      });
    };
    if (isLargeDeletion(oldText, text)) keep(files);
    else if (isLargeInSum(text) && !isLargeInSum(oldText)) keep(beforeDeleting);
    if (tail !== undefined) this.#store.saveTypedTail(path, tail);
    this.#shared.change({ [path]: text }, 'user');
    if (text.length < oldText.length)
      this.#deleting = { path, before: beforeDeleting, after: this.files.peek() };
  }

  snapshot(): PlayedWork {
    return { files: this.files.peek(), progress: this.steps.progress };
  }

  /** Notes the result of a step, and keeps a version when the student's own code first passes it. */
  noteStep({ files, progress }: PlayedWork, step: LabStep, isPassed: boolean): void {
    if (!this.steps.note(step, isPassed, progress)) return;
    const reason = `${AUTOMATIC.step} ${step.number} of lab ${step.lab.id}`;
    this.#shared.keepVersion({
      files,
      reason,
      parts: [judgedPart(step)],
      progress: this.steps.progress,
    });
    this.#shared.sync();
  }

  /** @throws WorkError if the name is taken, or cannot be that of a file in this lab. */
  add(path: string, lab: OpenLab['lab']): void {
    const taken = Object.keys(this.files.peek()).find(
      (one) => one.toLowerCase() === path.toLowerCase(),
    );
    const problem = taken === undefined ? nameProblem(path) : `There is already a file ${taken}.`;
    if (problem !== null) throw new WorkError(problem);
    // The lab would not show such a file.
    const name = path.toLowerCase();
    const isOfRaft = path in this.#site.skeleton;
    if (isServiceLab(lab) ? isOfRaft : isOfService(name)) {
      const owner = isOfRaft ? 'Raft of lab 2' : 'service of lab 3';
      throw new WorkError(`The name ${path} belongs to the ${owner}. Choose another one.`);
    }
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
    this.#replace(() => this.#shared.skeleton, {
      reason: 'Before starting again',
      author: 'user',
      progressOf: () => NO_PROGRESS,
    });
  }

  /** The work as {@link restore} would leave it. */
  afterRestoring(version: EarlierWork, lab: OpenLab['lab']): SourceFiles {
    return withRestored(this.files.value, version, { lab, skeleton: this.#shared.skeleton });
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
    const apply = await readPicked(picked, this.files.peek(), {
      parts: partsOfLab(lab),
      shown,
      skeleton: { ...this.#shared.skeleton, ...tlaFiles },
      contract: this.#site.contract,
    });
    this.#shared.sync();
    const { files, paths, sentences } = apply(this.files.peek());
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
    const downloaded = { time: Date.now(), files: this.files.peek() };
    this.#shared.noteDownload(downloaded);
    return ownZip({ ...downloaded.files, ...this.#site.contract });
  }

  /** Replaces the latest files by those that `change` returns, and keeps the old ones as a version. */
  #replace(
    change: (files: SourceFiles) => SourceFiles,
    { author, progressOf, ...about }: ReplacingCommand,
  ): { readonly paths: readonly string[]; readonly isKept: boolean } {
    this.#shared.sync();
    const before = this.files.peek();
    const after = change(before);
    const paths = changedPaths(before, after);
    const parts = changedParts(before, after, this.#shared.skeleton);
    const progress = progressOf && this.steps.progress;
    const isKept =
      paths.length > 0 && this.#shared.keepVersion({ ...about, files: before, parts, progress });
    if (progressOf !== undefined) this.steps.replace(parts, progressOf);
    this.#shared.change(changesBetween(before, after), author);
    return { paths, isKept };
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
