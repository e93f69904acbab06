/**
 * Finds the course file and the results for `class gradebook`. The folder of the course file is the "term".
 *
 * A late policy must not vanish because the command runs in another folder. So the course is found through the results,
 * and not only in the working folder.
 */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { ResultsDirectory } from '../../class/directory.ts';
import { countingLabs } from '../../class/gradebook/grading.ts';
import {
  courseFileOf,
  openOrNull,
  placesIn,
  type ResultsPlace,
  replacedBy,
} from '../../class/term.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { readCourse } from '../../grade/course/read.ts';
import { isSamePlace } from '../../output/places.ts';
import { UsageError } from '../command-line.ts';
import { courseFileIn, openCourseOfResults, refuseHandedInCode } from '../common/course.ts';

export interface FoundTerm {
  readonly course: AppliedCourse | null;
  /** The results that no other results replace. */
  readonly directories: readonly ResultsDirectory[];
}

export interface TermHints {
  /** The file of `--course`. */
  readonly course: string | undefined;
  /** The file that the command fills. It can lie in the term. */
  readonly sheet: string | undefined;
  /** The labs of `--lab`. */
  readonly labs: readonly string[] | undefined;
  /** True if the grades go to the students. Any results can be read as a plain table. */
  readonly isForStudents: boolean;
}

/**
 * @param paths - The folders on the command line. Without any, those in the term count.
 * @throws UsageError if the course or the results of a lab are in doubt.
 */
export async function findTerm(paths: readonly string[], hints: TermHints): Promise<FoundTerm> {
  if (paths.length > 0) {
    const named = await Promise.all(paths.map((path) => ResultsDirectory.open(path)));
    const directories = await withoutReplaced(named);
    const course = await openFound(hints.course, () => courseOfResults(directories));
    if (hints.isForStudents) await refuseOmissions(directories, course, hints.labs);
    return { course, directories };
  }
  const course = await openFound(
    hints.course,
    () => courseAbove('.') ?? (hints.sheet && courseAbove(dirname(hints.sheet))),
  );
  const folder = dirname(course?.course.file ?? '.');
  const directories = await withoutReplaced(await resultsIn(folder, course));
  if (directories.length === 0) {
    const place =
      course === null ? 'this folder, and no course file' : `the folder of ${course.course.file}`;
    throw new UsageError(
      `There are no results in ${place}. Grade into that folder, join any shards with class merge, or name the folders of the results.`,
    );
  }
  refuseRivals(directories, course);
  // Results can record a course file that lies elsewhere.
  return course === null
    ? findTerm(
        directories.map(({ path }) => path),
        hints,
      )
    : { course, directories };
}

/** Returns the results of a term that no others replace, for a grading. Damaged ones do not stop it. */
export async function currentResults(
  course: AppliedCourse | null,
): Promise<readonly ResultsDirectory[]> {
  const found: ResultsDirectory[] = [];
  for (const place of course === null ? [] : placesIn(dirname(course.course.file))) {
    const directory = await openOrNull(place.path);
    if (directory !== null && isOfTerm(directory, place, course)) found.push(directory);
  }
  return withoutReplaced(found);
}

/** True if `class grade` finds these results, and builds on them. */
export function liesInTerm(directory: ResultsDirectory, course: AppliedCourse | null): boolean {
  const places = course === null ? [] : placesIn(dirname(course.course.file));
  const place = places.find(({ path }) => isSamePlace(path, directory.path));
  return place !== undefined && isOfTerm(directory, place, course);
}

/** Opens the course of `--course`, or else the one that `find` returns. */
async function openFound(
  named: string | undefined,
  find: () => string | undefined,
): Promise<AppliedCourse | null> {
  const file = named ?? find();
  if (file === undefined) return null;
  if (named === undefined) refuseHandedInCode(await readCourse(file, allLabs));
  return openCourseOfResults(file);
}

/** Returns the course file that results record, or else the nearest one above them or above the working folder. */
function courseOfResults(directories: readonly ResultsDirectory[]): string | undefined {
  const own = directories.flatMap((directory) => {
    const recorded = courseFileOf(directory);
    if (recorded !== undefined && existsSync(recorded)) return recorded;
    return courseAbove(join(directory.path, '..')) ?? [];
  });
  const files = [...own, courseFileIn('.') ?? own[0] ?? courseAbove('.')];
  const [file, other] = new Map(
    files.flatMap((one) => (one === undefined ? [] : [[realpathSync(one), one]])),
  ).values();
  if (other !== undefined) {
    throw new UsageError(
      `Both ${file} and ${other} can be the course of these results. Name one: --course <file>`,
    );
  }
  const orphan = directories.find(({ manifest }) => manifest.courseFile ?? manifest.course);
  if (file !== undefined || orphan === undefined) return file;
  throw new UsageError(
    `${orphan.path} was graded with a course file, which can have a late policy and corrections. Name it: --course <file>`,
  );
}

/** Returns the course file in a folder, or in the nearest folder above it. */
function courseAbove(start: string): string | undefined {
  for (let folder = resolve(start); ; folder = dirname(folder)) {
    const file = courseFileIn(folder);
    if (file !== undefined) return relative('.', file);
    if (dirname(folder) === folder) return undefined;
  }
}

/** True if results belong to the term in whose folder they were found. */
function isOfTerm(
  directory: ResultsDirectory,
  { isDirect }: ResultsPlace,
  course: AppliedCourse | null,
): boolean {
  if (directory.manifest.shard !== null || countingLabs(directory, course).length === 0)
    return false;
  const recorded = courseFileOf(directory);
  // Results that were moved into a subfolder, such as `old/`, no longer point to the course.
  if (course === null || recorded === undefined || !existsSync(recorded)) return isDirect;
  return realpathSync(recorded) === realpathSync(course.course.file);
}

/**
 * Opens the results of a term.
 *
 * @throws UsageError if the only results of a lab are in a subfolder, and nothing says whether they count.
 */
async function resultsIn(
  term: string,
  course: AppliedCourse | null,
): Promise<readonly ResultsDirectory[]> {
  const found: ResultsDirectory[] = [];
  const unclear: ResultsDirectory[] = [];
  for (const place of placesIn(term)) {
    const directory = await ResultsDirectory.open(place.path);
    const { courseFile, shard } = directory.manifest;
    if (isOfTerm(directory, place, course)) found.push(directory);
    else if (courseFile === null && shard === null) unclear.push(directory);
  }
  const labs = found.flatMap((one) => countingLabs(one, course));
  for (const directory of unclear) {
    const lab = countingLabs(directory, course).find((one) => !labs.includes(one));
    if (lab === undefined) continue;
    throw new UsageError(
      `${directory.path} has the only results of lab ${lab}, but does not record its course. Move it into ${resolve(term)} if it counts, and out of that folder if not. Or name the folders of the results.`,
    );
  }
  return found;
}

async function withoutReplaced(
  all: readonly ResultsDirectory[],
): Promise<readonly ResultsDirectory[]> {
  const byPlace = new Map(all.map((one) => [realpathSync(one.path), one]));
  for (const directory of all.length > 1 ? all : []) {
    for (const path of await replacedBy(directory)) byPlace.delete(realpathSync(path));
  }
  return [...byPlace.values()];
}

/** Refuses named results if other results of the term change their grades: a regrade, or extra credit. */
async function refuseOmissions(
  named: readonly ResultsDirectory[],
  course: AppliedCourse | null,
  selected: readonly string[] | undefined,
): Promise<void> {
  const places = new Map(named.map(({ path }) => [realpathSync(path), path]));
  const labs = named.flatMap((one) => countingLabs(one, course));
  const lackingCredit = (course?.course.columns ?? [])
    .filter((column) => column.labs.every((lab) => (selected ?? labs).includes(lab)))
    .flatMap(({ extraCredit = [] }) => extraCredit.filter((lab) => !labs.includes(lab)));
  const terms =
    course === null ? named.map(({ path }) => join(path, '..')) : [dirname(course.course.file)];
  const advice = 'Name it, or move it into a subfolder, such as old/, if it must not count.';
  for (const place of [...new Set(terms)].flatMap(placesIn)) {
    if (places.has(realpathSync(place.path))) continue;
    const other = await openOrNull(place.path);
    if (other === null || !isOfTerm(other, place, course)) continue;
    const [replaced] = (await replacedBy(other)).flatMap(
      (path) => places.get(realpathSync(path)) ?? [],
    );
    if (replaced !== undefined)
      throw new UsageError(`${other.path} has replaced ${replaced}. ${advice}`);
    const lab = countingLabs(other, course).find((one) => lackingCredit.includes(one));
    if (lab !== undefined)
      throw new UsageError(`${other.path} has the extra credit of lab ${lab}. ${advice}`);
  }
}

function refuseRivals(all: readonly ResultsDirectory[], course: AppliedCourse | null): void {
  for (const lab of all.flatMap((one) => countingLabs(one, course))) {
    const [first, second] = all.filter((one) => countingLabs(one, course).includes(lab));
    if (first === undefined || second === undefined) continue;
    throw new UsageError(
      `Both ${first.path} and ${second.path} have results for lab ${lab}. Move the one that must not count into a subfolder, such as old/, or name the folders of the results.`,
    );
  }
}
