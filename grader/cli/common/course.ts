/**
 * Finds and opens the course file for a command. In that file, an instructor says which labs count, changes their
 * points, and adds private scenarios.
 *
 * Students get a copy without the private scenarios. It only states their points, as `withheld`.
 */
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import { plainly } from '../../base/text/visible.ts';
import { languageIn } from '../../grade/code.ts';
import { AppliedCourse } from '../../grade/course/applied-course.ts';
import { applyCourse, isSameId, weighLabs } from '../../grade/course/apply.ts';
import {
  COURSE_FILES,
  type Course,
  CourseError,
  SKELETON_LANGUAGES,
  type SkeletonLanguage,
} from '../../grade/course/course.ts';
import type { Lab } from '../../run/lab.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { isInside } from '../../sandbox/files/paths.ts';
import { ROOT } from '../../sandbox/root.ts';
import { UsageError } from '../command-line.ts';
import { inProject } from '../places.ts';
import { isNamed, type Selection, usualLabs } from './selection.ts';

/**
 * Reads the file of `--course`, or else the course file in the current folder or in the students' folder around it.
 * Says so on standard error.
 *
 * @returns `null` if there is no course file.
 */
export async function findCourse(named: string | undefined): Promise<Course | null> {
  const file = named ?? usualCourseFile();
  if (file === undefined) return null;
  const { readCourse } = await import('../../grade/course/read.ts');
  const course = await readCourse(file, allLabs);
  if (named === undefined) refuseHandedInCode(course);
  const ids = course.labs.map(({ id }) => id).join(', ');
  const counting = course.labs.length === 1 ? `lab ${ids} counts` : `labs ${ids} count`;
  const rest = course.labs.some(({ withheld }) => withheld > 0)
    ? ' Private scenarios of your instructor have the remaining points.'
    : '';
  console.error(plainly(`Using ${file}: ${counting}.${rest}`));
  return course;
}

/** True if there is a valid course file here, and it lets students write their Raft in Go. */
export async function isCourseInGo(): Promise<boolean> {
  const { readCourse } = await import('../../grade/course/read.ts');
  try {
    const file = usualCourseFile();
    return file !== undefined && (await readCourse(file, allLabs)).languages.includes('go');
  } catch (error) {
    if (error instanceof CourseError) return false;
    throw error;
  }
}

/**
 * Returns the course's language, for a command without `--language`. The default is TypeScript.
 *
 * @throws UsageError if the course allows several.
 */
export function languageOf(course: Course | null | undefined): SkeletonLanguage {
  const [first = SKELETON_LANGUAGES[0], ...others] = course?.languages ?? [];
  if (others.length === 0) return first;
  const choices = [first, ...others].map((one) => `--language ${one}`).join(' or ');
  throw new UsageError(`In ${course?.file}, each student chooses a language. Add ${choices}.`);
}

export function usualCourseFile(): string | undefined {
  return courseFileIn('.') ?? courseFileIn(inProject('.'));
}

/** Finds the course as {@link findCourse} does, and applies its points and private scenarios to the kit's labs. */
export async function openCourse(
  named: string | undefined,
  apply = applyCourse,
): Promise<AppliedCourse | null> {
  const course = await findCourse(named);
  return course === null ? null : new AppliedCourse(course, await labsWithPrivate(course), apply);
}

/** Like {@link openCourse}, but refuses the students' copy. A class must be graded with the private scenarios. */
export async function openWholeCourse(
  named: string | undefined,
  apply = applyCourse,
): Promise<AppliedCourse | null> {
  const applied = await openCourse(named, apply);
  if (applied === null) return null;
  const isStudentsCopy = applied.course.labs.some(({ withheld }) => withheld > 0);
  if (!isStudentsCopy) return applied;
  throw new CourseError(
    `${applied.course.file} is the students' copy, which lacks the private scenarios. Name your own file with --course.`,
  );
}

/**
 * Like {@link openWholeCourse}, for a command that only reads stored results. The scenarios that the file names are not
 * checked against the kit's labs, because the results may have other scenarios.
 */
export function openCourseOfResults(named: string | undefined): Promise<AppliedCourse | null> {
  return openWholeCourse(named, weighLabs);
}

/** All labs of the kit, and the private scenarios of the course in them. */
async function labsWithPrivate(course: Course): Promise<readonly Lab[]> {
  if (course.labs.every(({ privateFiles }) => privateFiles.length === 0)) return allLabs;
  const { withPrivateScenarios } = await import('./private-scenarios.ts');
  return withPrivateScenarios(allLabs, course);
}

/**
 * The labs that a command line can select from. A lab that does not count is among them if the command line names it,
 * so that a student can do it for practice.
 */
export function labsOnOffer(applied: AppliedCourse | null, selection: Selection): readonly Lab[] {
  if (applied === null) return usualLabs(selection);
  refuseDropped(applied.course, selection);
  return allLabs.flatMap((lab) => {
    const counting = applied.labs.find(({ id }) => id === lab.id);
    if (counting !== undefined) return [counting];
    if (!isNamed(lab, selection)) return [];
    console.error(`Lab ${lab.id} does not count in this course.`);
    return [lab];
  });
}

/** @throws CourseError if the command line names a scenario that the course drops. */
export function refuseDropped(course: Course, { scenario: scenarios = [] }: Selection): void {
  for (const { drop, places } of course.labs) {
    const id = drop.find((dropped) => scenarios.some((one) => isSameId(one, dropped)));
    if (id !== undefined) throw new CourseError(`${places[id]}: the course drops ${id}.`);
  }
}

/** The course file in a folder, if it has one. */
export function courseFileIn(folder: string): string | undefined {
  const found = COURSE_FILES.map((name) => join(folder, name)).filter((path) => existsSync(path));
  if (found.length <= 1) return found[0];
  throw new CourseError(`There are two course files, ${found.join(' and ')}. Remove one.`);
}

/** The path from a folder to the file of a course, with `/` on every system. */
export function courseFileFrom(folder: string, applied: AppliedCourse | null): string | undefined {
  return applied === null ? undefined : relative(folder, applied.course.file).replaceAll(sep, '/');
}

/**
 * Refuses a course file that was found beside a Raft and has private scenarios. The grader runs these as trusted code,
 * and the file may be part of a student's submission. The kit's own folder is exempt.
 */
export function refuseHandedInCode({ file, labs: counting }: Course): void {
  const folder = resolve(dirname(file));
  const hasRaft = [folder, join(folder, 'skeleton')].some(languageIn);
  const [first] = counting.flatMap(({ privateFiles }) => privateFiles);
  if (first === undefined || !hasRaft || folder === resolve(ROOT)) return;
  throw new CourseError(
    `${first.place}: this course file lies beside a Raft, and names code to run. If it is your own, add --course ${shellWord(file)}`,
  );
}

/** Says that a course file which other commands would find does not count for a platform. */
export function noteIgnoredCourse(): void {
  const places = ['.', inProject('.')].flatMap((folder) =>
    COURSE_FILES.map((name) => join(folder, name)),
  );
  const file = places.find((path) => existsSync(path));
  if (file !== undefined)
    console.error(plainly(`Ignoring ${file}: with --to, only a file that --course names counts.`));
}

/** Refuses to take the points of stored results from a course file in the graded folder. It is part of the upload. */
export function refuseCourseIn(graded: string): void {
  const file = usualCourseFile();
  if (file === undefined || !isInside(resolve(graded), resolve(file))) return;
  throw new CourseError(
    `${file} lies beside the code, so a student may have written it. If it is your own, add --course ${shellWord(file)}. To grade an upload, use grade --to.`,
  );
}
