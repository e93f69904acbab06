/** Runs a grading whose settings are known, records it in its term, and prints its summary. */
import { dirname } from 'node:path';
import { plainly } from '../../base/text/visible.ts';
import {
  type ClassGrading,
  type ClassOutcome,
  gradeClass,
  outcomeIfUnchanged,
} from '../../class/grade-class.ts';
import { termHashesOf } from '../../class/term.ts';
import { termFor, termOfResults } from '../../class/term-file/place.ts';
import {
  type GradedDownload,
  recordGrading,
  statedTime,
} from '../../class/term-file/record-grading.ts';
import { readTermFacts } from '../../class/term-file/store.ts';
import { buildPrograms } from '../../grade/build.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { kitLine, thisKit } from '../../grade/kit.ts';
import { referenceFingerprints } from '../../publish/handout/fingerprints.ts';
import { courseFileFrom } from '../common/course.ts';
import { linkKit } from '../common/link-kit.ts';
import { counted, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';
import type { DownloadTime } from './downloaded.ts';

/** The exit code if some submissions could not be read or, with `--check`, cannot run. */
export const UNREADABLE = 3;

/** The settings of a grading that come from the command line. */
export type GradingChoice = Omit<
  ClassGrading,
  | 'programs'
  | 'kit'
  | 'skeleton'
  | 'reference'
  | 'now'
  | 'print'
  | 'courseFile'
  | 'downloadedAt'
  | 'termFolder'
> &
  Pick<GradedDownload, 'worksheet'> & {
    readonly downloadedAt: DownloadTime | undefined;
  };

/** Grades a class, prints a summary that names each submission without a grade, and sets the exit code. */
export async function runGrading(
  choice: GradingChoice,
  course: AppliedCourse | null,
): Promise<void> {
  const reference = await referenceFingerprints();
  const outcome = await gradeClass({ ...(await completed(choice, course)), reference });
  const heading = `Graded ${counted(outcome.graded, 'submission')}, reused ${outcome.before}.`;
  await conclude(choice, course, { ...outcome, heading });
}

/** Does the work of a regrade that would change nothing, and returns true. Otherwise it only returns false. */
export async function keepIfUnchanged(
  choice: GradingChoice,
  course: AppliedCourse | null,
): Promise<boolean> {
  const outcome = await outcomeIfUnchanged(await completed(choice, course));
  if (outcome === null || choice.earlier === null) return false;
  const out = choice.earlier.from.path;
  const heading = `Nothing has changed, so the grades in ${out} stay.`;
  await conclude({ ...choice, out }, course, { ...outcome, heading });
  return true;
}

async function completed(
  choice: GradingChoice,
  course: AppliedCourse | null,
): Promise<Omit<ClassGrading, 'reference'>> {
  return {
    ...choice,
    course: course?.course.file,
    termFolder: termOf(choice, course),
    dates: course?.course,
    downloadedAt: choice.downloadedAt?.time,
    downloadedBefore: await earlierDownloadTime(choice, course),
    courseFile: courseFileFrom(choice.out, course),
    programs: await buildPrograms(),
    kit: await thisKit(),
    skeleton: inKit('skeleton'),
    now: () => performance.now(),
    print: (line) => console.log(line),
  };
}

/** Returns the folder for the facts of a grading. A regrade adds them to those of the earlier results. */
function termOf({ out, earlier }: GradingChoice, course: AppliedCourse | null): string | undefined {
  const courseFile = course?.course.file;
  return (earlier && termOfResults(earlier.from, courseFile)) ?? termFor(out, courseFile);
}

/** Returns the latest time that the instructor has stated for a download behind the earlier results. */
async function earlierDownloadTime(
  choice: GradingChoice,
  course: AppliedCourse | null,
): Promise<number | undefined> {
  const term = termOf(choice, course);
  if (choice.earlier === null || term === undefined) return undefined;
  return statedTime(await readTermFacts(term), await termHashesOf(choice.earlier.from));
}

async function conclude(
  choice: GradingChoice,
  course: AppliedCourse | null,
  outcome: ClassOutcome & { readonly heading: string },
): Promise<void> {
  const { out, folder, worksheet, earlier, downloadedAt } = choice;
  const { heading, faults, postponed, absent, unreadable, remarks, isPartial } = outcome;
  const term = termOf(choice, course);
  if (term !== undefined) {
    const download = { results: out, download: folder, isWholeClass: earlier?.isWholeClass };
    const graded = { ...download, ...(!isPartial && downloadedAt), worksheet };
    const first = await recordGrading(term, graded, course?.course);
    if (first !== null) {
      print([
        `${folder} is the same file as before, so it keeps its time of ${first.slice(0, 16).replace('T', ' ')} UTC. If you have downloaded it again, state the new time with --downloaded <time>.`,
      ]);
    }
  }
  if (course !== null) await linkKit(dirname(course.course.file));
  if (isPartial && downloadedAt !== undefined)
    print([`${folder} lacks most uploads, or has older ones. So its time gives nobody a 0.`]);
  print(['', heading, ...remarks.map(plainly), `See ${out}/report.html and ${out}/grades.csv.`]);
  // If several of these cases apply, the last one decides the exit code.
  if (unreadable > 0) process.exitCode = UNREADABLE;
  if (faults.length > 0) {
    const names = faults.join(', ');
    print([`NOT GRADED after an error in the kit: ${names}. To try again, add --resume.`]);
    process.exitCode = 1;
  }
  if (postponed.length > 0) {
    const names = postponed.join(', ');
    print([
      `NOT GRADED after a fault of the machine: ${names}. Fix it, and run again with --resume.`,
    ]);
    process.exitCode = 2;
  }
  if (absent.length > 0) {
    const names = plainly(absent.join(', '));
    const folders = earlier === null ? out : `${earlier.from.path} and ${out}`;
    print([
      `NOT GRADED earlier, and not in ${folder}: ${names}. Add them, or remove them from ungraded.txt in ${folders}. Then run again with --resume.`,
    ]);
    process.exitCode = 2;
  }
  print([kitLine(await thisKit())]);
}
