/**
 * Grades a class. Each submission is graded separately and stored immediately.
 *
 * The same code serves two special cases. A resumed grading continues in its own results folder, and skips the
 * submissions that have a grade there. A regrade fills a new folder from a new export and from an earlier grading: it
 * copies the grades that still hold, and grades the rest.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { visible } from '../base/text/visible.ts';
import type { Kit } from '../grade/kit.ts';
import { checkOutsideInputs } from '../output/folder.ts';
import { isSamePlace } from '../output/places.ts';
import { InstallationError } from '../run/installation-error.ts';
import { PrivateScenarioError } from '../run/private-script.ts';
import { MachineError } from '../sandbox/launch/machine-fault.ts';
import { WorkQueue } from '../sandbox/process/work-queue.ts';
import { ClassError } from './class-error.ts';
import type { ClassOpening } from './commits/grade-repository.ts';
import { commitLines } from './commits/remarks.ts';
import { type CommitSchedule, type ScheduleSettings, scheduleOf } from './commits/schedule.ts';
import { ResultsDirectory } from './directory.ts';
import { EARLIER_FILE, rememberEarlierClasses } from './earlier-classes.ts';
import { owning } from './folder-lock.ts';
import { csv } from './formats/csv.ts';
import { type GradingSettings, gradeOne, type KnownCode } from './grade-one.ts';
import { type CohortSettings, findGradedCohort } from './graded-cohort.ts';
import { isMachineFault, MAIN_PATHS } from './intake/code-files.ts';
import type { Cohort } from './intake/cohort.ts';
import { skeletonFiles } from './intake/find-raft.ts';
import { NOTHING, type OpeningOptions } from './intake/open-submission.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { differences, type Manifest, manifestOf, otherKitOf, regradeOf } from './manifest.ts';
import {
  BASE_FILE,
  rememberedBase,
  rememberedFolders,
  rememberFolders,
} from './remembered-folders.ts';
import { type EarlierGrading, hasStoredCode, isUnchanged, reuseGrades } from './reuse.ts';
import { classHash, type Shard, shardOf } from './shard.ts';
import { skeletonRuns } from './similar/fingerprints.ts';
import { writeSummaries } from './summaries.ts';
import { linksOf } from './term.ts';
import { asUngraded, writeUngraded } from './ungraded.ts';
import { unloadedLines, unreadableSummary } from './unreadable-summary.ts';

export interface ClassGrading extends GradingSettings, CohortSettings, ScheduleSettings {
  /** The part of the class to grade, or `null` for the whole class. */
  readonly shard: Shard | null;
  readonly kit: Kit;
  /** The path of the course file. */
  readonly course?: string | undefined;
  /** The folder that gets the facts of the grading. */
  readonly termFolder?: string | undefined;
  /** The folder of the skeleton. */
  readonly skeleton: string;
  /**
   * The folders of released solutions. Like the skeleton, their code is no sign of copying. By default, a resumed
   * grading and a regrade keep theirs.
   */
  readonly base?: readonly string[] | undefined;
  /** The fingerprints of the reference, to find copies of it. */
  readonly reference: readonly string[];
  /** The results of earlier classes, to find copies of their code. */
  readonly earlierClasses: readonly ResultsDirectory[];
  /** The number of processes. */
  readonly jobs: number;
  /** A clock in milliseconds, for the progress lines. */
  now(): number;
  print(line: string): void;
}

/** The settings that decide whether there is anything to grade. */
type PlannedGrading = Omit<ClassGrading, 'reference'>;

export interface ClassOutcome {
  /** The number of submissions that this call graded. */
  readonly graded: number;
  /** The number of submissions that were already graded, or whose grade was reused. */
  readonly before: number;
  /** The submissions left ungraded by an error in the kit. */
  readonly faults: readonly string[];
  /** The submissions left ungraded by a fault of the machine. */
  readonly postponed: readonly string[];
  /** The submissions that an earlier call left ungraded, and that the export lacks now. */
  readonly absent: readonly string[];
  /** The number of submissions in which the grader found no Raft. */
  readonly unreadable: number;
  /** Lines about all submissions without a regular grade. */
  readonly remarks: readonly string[];
  /** See `Cohort`. */
  readonly isPartial: boolean;
}

/** Finds the submissions, locks the results folder, and grades into it. */
export async function gradeClass(grading: ClassGrading): Promise<ClassOutcome> {
  const { folder, out, earlier, earlierClasses } = grading;
  checkOutsideInputs(out, [folder, earlier?.from.path, ...earlierClasses.map(({ path }) => path)]);
  const found = await findGradedCohort(grading, await openerOf(grading));
  try {
    return await owning(out, (checkOwner) => gradeCohort(grading, found, checkOwner));
  } finally {
    found.close();
  }
}

/** Returns the outcome of a regrade that would only copy the earlier results, and `null` for any other. Writes nothing. */
export async function outcomeIfUnchanged(grading: PlannedGrading): Promise<ClassOutcome | null> {
  const { earlier } = grading;
  if (earlier === null) return null;
  const opener = await openerOf(grading);
  const found = await findGradedCohort(grading, opener);
  try {
    if (!(await keepsSettings(grading, earlier))) return null;
    const schedule = scheduleOf(grading, found.submissions);
    if (!(await isUnchanged(earlier, found.submissions, { opener, schedule }))) return null;
    const ungraded = { faults: [], postponed: [], absent: [] };
    const summary = await summaryOf(earlier.from, found);
    return { graded: 0, before: found.submissions.length, ...ungraded, ...summary };
  } finally {
    found.close();
  }
}

async function openerOf(grading: PlannedGrading): Promise<OpeningOptions> {
  return { ...grading, skeleton: await skeletonFiles(grading.skeleton) };
}

/** True if a regrade has the settings of the earlier results, including the folders in which it looks for copies. */
async function keepsSettings(
  grading: PlannedGrading,
  { from, isRetested }: EarlierGrading,
): Promise<boolean> {
  const { manifest } = await ResultsDirectory.open(from.path);
  const { courseFile, regrade } = manifest;
  const newManifest = manifestOf({ ...grading, courseFile, shard: null, regrade });
  if (isRetested || differences(manifest, newManifest).length > 0) return false;
  const isRemembered = async (file: string, paths: readonly string[]): Promise<boolean> => {
    const remembered = await rememberedFolders([from.path], file);
    return paths.every((path) => remembered.some((one) => isSamePlace(one, path)));
  };
  const classes = grading.earlierClasses.map(({ path }) => path);
  return (await isRemembered(BASE_FILE, grading.base ?? [])) && isRemembered(EARLIER_FILE, classes);
}

async function summaryOf(
  directory: ResultsDirectory,
  { remarks, isPartial }: Cohort,
): Promise<Pick<ClassOutcome, 'unreadable' | 'remarks' | 'isPartial'>> {
  const all = await directory.readAll();
  const { unreadable, lines } = unreadableSummary(all);
  return {
    unreadable,
    remarks: [...lines, ...unloadedLines(all), ...commitLines(all), ...remarks],
    isPartial,
  };
}

const OF_OTHER_KIT =
  'Another version of the kit gave them. To test everybody with this one, use class grade.';

/** Opens the results folder, gives each submission a reused or a new grade, and writes the summaries. */
async function gradeCohort(
  grading: ClassGrading,
  found: Cohort,
  checkOwner: () => void,
): Promise<ClassOutcome> {
  const { out, print, shard, earlier } = grading;
  const submissions = shard === null ? found.submissions : shardOf(found.submissions, shard);
  const manifest = manifestOf({
    ...grading,
    ...(await linksOf(out, {
      course: grading.course,
      term: grading.termFolder,
      from: earlier?.from,
    })),
    shard:
      shard === null ? null : { ...shard, class: classHash(found.submissions.map(({ id }) => id)) },
    regrade:
      earlier === null || earlier.isRetested
        ? null
        : regradeOf(earlier.from.manifest, earlier.only),
  });
  const base = await baseOf(grading);
  const known = await readKnownCode(grading, base);
  const directory = await ResultsDirectory.begin(out, manifest, { ...grading, checkOwner });
  // The file is called `manifest.json`, so this name exists only on a disk that ignores case.
  if (existsSync(join(out, 'MANIFEST.JSON'))) refuseCaseTwins(submissions, out);
  // `--resume` needs these folders if this grading is interrupted.
  await rememberEarlierClasses(directory, grading.earlierClasses);
  await rememberFolders(directory, BASE_FILE, base);

  // Finds the submissions that have no grade in this folder yet.
  const done = new Set(await directory.ids());
  const schedule = scheduleOf(grading, found.submissions);
  const opening: ClassOpening = { opener: { ...grading, skeleton: known.files }, schedule };
  const graded = submissions.filter(({ id, isEarlier }) => done.has(id) && !isEarlier);
  await refuseChanged(directory, graded, opening);
  const ungraded = submissions.filter(({ id }) => !done.has(id));
  // Prepares for an interruption: records who still waits, and removes grades.csv, which marks a finished grading.
  await writeUngraded(directory, ungraded.map(asUngraded));
  if (ungraded.length > 0) await directory.removeSummary('grades.csv');
  await removeAbsent(directory, submissions);
  // `isUngraded` marks work that an earlier call left ungraded, and whose files this export lacks.
  const gradable = ungraded.filter(({ isUngraded }) => !isUngraded);
  const before = submissions.length - ungraded.length;
  const total = submissions.length;
  if (before > 0) print(`Already graded: ${before} of ${total}.`);

  // A regrade copies the grades that still hold.
  const difference = earlier === null ? null : differenceTo(earlier, manifest);
  if (difference !== null)
    print(`${difference} differ from those of ${earlier?.from.path}, so no grade is reused.`);
  const waiting =
    earlier === null || difference !== null
      ? gradable
      : await reuseGrades(earlier, directory, gradable, opening);
  const reused = gradable.length - waiting.length;
  if (reused > 0) {
    const advice = otherKitOf(directory.manifest) === null ? '' : ` ${OF_OTHER_KIT}`;
    print(`Reused the unchanged grades of ${earlier?.from.path}: ${reused} of ${total}.${advice}`);
  }

  // Grades the rest, and records who is still without a grade.
  const { faults, postponed } = await gradeAll(grading, directory, {
    waiting,
    total,
    known,
    schedule,
  });
  await writeSummaries(directory, grading);
  const absent = ungraded.filter(({ isUngraded }) => isUngraded).map(({ id }) => id);
  const left = new Set([...faults, ...postponed, ...absent]);
  await writeUngraded(directory, ungraded.filter(({ id }) => left.has(id)).map(asUngraded));
  return {
    graded: waiting.length - faults.length - postponed.length,
    before: before + reused,
    faults,
    postponed,
    absent,
    ...(await summaryOf(directory, found)),
  };
}

/** Names the settings that keep a regrade from reusing any grade; `null` if there are none. */
function differenceTo({ from, isRetested }: EarlierGrading, manifest: Manifest): string | null {
  if (isRetested) return 'The scenarios, the seeds or the version of the kit';
  return from.manifest.privateHash === manifest.privateHash ? null : 'The private scenarios';
}

/** @param base - The folders of released solutions. */
async function readKnownCode(grading: ClassGrading, base: readonly string[]): Promise<KnownCode> {
  const given = await Promise.all([grading.skeleton, ...base].map(skeletonRuns));
  return {
    files: await skeletonFiles(grading.skeleton),
    runs: new Set(given.flatMap((runs) => [...runs])),
    reference: new Set(grading.reference),
  };
}

/** Returns the folders of released solutions: those given, or else those of the resumed or of the earlier grading. */
async function baseOf({ base, resume, out, earlier }: ClassGrading): Promise<readonly string[]> {
  if (base !== undefined) return base;
  const remembered = resume ? await rememberedBase([out]) : [];
  if (remembered.length > 0 || earlier === null) return remembered;
  return rememberedBase([earlier.from.path]);
}

/** Throws if two submissions would share a folder on a disk that ignores case. */
export function refuseCaseTwins(
  submissions: readonly { readonly id: string }[],
  out: string,
): void {
  const seen = new Map<string, string>();
  for (const { id } of submissions) {
    const twin = seen.get(id.toLowerCase());
    if (twin !== undefined) {
      throw new ClassError(
        `${twin} and ${id} differ only in case, which the disk of ${out} ignores. Rename one of the two submissions`,
      );
    }
    seen.set(id.toLowerCase(), id);
  }
}

/** Removes the records of students who had handed in nothing, and whose submission now has another name. */
async function removeAbsent(
  directory: ResultsDirectory,
  submissions: readonly ClassSubmission[],
): Promise<void> {
  for (const id of await directory.ids()) {
    if (submissions.some((one) => one.id === id)) continue;
    if ((await directory.readCode(id)).unreadable === NOTHING) await directory.remove(id);
  }
}

/** Throws if a submission has changed since it was graded. A results folder holds only one grade for each. */
async function refuseChanged(
  directory: ResultsDirectory,
  submissions: readonly ClassSubmission[],
  opening: ClassOpening,
): Promise<void> {
  const changed: string[] = [];
  for (const submission of submissions) {
    if (!(await hasStoredCode(directory, submission, opening))) changed.push(submission.id);
  }
  if (changed.length === 0) return;
  throw new ClassError(
    `changed since they were graded: ${changed.join(', ')}. Grade them again with \`npx raft-lab class regrade ${directory.path} <submissions> --only latest --out <folder>\``,
  );
}

/** Grades several submissions at a time, and returns those left ungraded. */
async function gradeAll(
  grading: ClassGrading,
  directory: ResultsDirectory,
  work: {
    readonly waiting: readonly ClassSubmission[];
    readonly total: number;
    readonly known: KnownCode;
    readonly schedule: CommitSchedule;
  },
): Promise<Pick<ClassOutcome, 'faults' | 'postponed'>> {
  const { now, print } = grading;
  const { known, schedule } = work;
  const size = Math.max(1, Math.min(grading.jobs, work.waiting.length));
  // `size` submissions are graded at a time. If there are more processes than that, each submission gets several.
  const jobs = Math.max(1, Math.floor(grading.jobs / size));
  const begun = now();
  const faults: string[] = [];
  const postponed: string[] = [];
  let done = work.total - work.waiting.length;
  let gradedNow = 0;
  const gradeNext = async (submission: ClassSubmission): Promise<void> => {
    const { id } = submission;
    const started = now();
    const grade = gradeOne(grading, directory, { submission, schedule, jobs, known });
    const text = await grade.catch((error: unknown) => {
      if (error instanceof MachineError) {
        postponed.push(id);
        return `NOT GRADED: ${error.message}`;
      }
      // Stop if the installation fails, because every other submission would fail too.
      if (error instanceof InstallationError) throw error;
      // Stop if a private scenario has a bug: after its fix, everybody must be graded again.
      if (error instanceof PrivateScenarioError) throw error;
      if (error instanceof Error && isMachineFault(error)) throw error;
      faults.push(id);
      return `NOT GRADED, an error in the kit: ${error instanceof Error ? error.message : error}`;
    });
    done += 1;
    gradedNow += 1;
    const seconds = ((now() - started) / 1000).toFixed(1);
    const millisecondsLeft = ((now() - begun) / gradedNow) * (work.total - done);
    const line = `${progressText(done, work.total)} ${id}  ${text}  ${seconds} s${leftText(millisecondsLeft)}`;
    await directory.addTimings(csv([[id, seconds]]));
    print(visible(line));
  };
  const queue = new WorkQueue({ size, open: () => null });
  await queue.all(work.waiting, gradeNext);
  return { faults: faults.sort(), postponed: postponed.sort() };
}

/** Returns the progress, such as `[  7/200]`. */
function progressText(done: number, total: number): string {
  return `[${`${done}`.padStart(`${total}`.length)}/${total}]`;
}

function leftText(milliseconds: number): string {
  const minutes = Math.round(milliseconds / 60_000);
  return minutes < 1 ? '' : `  (about ${minutes} min left)`;
}

/** True for the folder of a single submission. */
export function isSubmission(folder: string): boolean {
  return MAIN_PATHS.some((name) => existsSync(join(folder, name)));
}
