/**
 * Grades an upload for a platform. The score depends only on the student's source code and on the instructor's files.
 *
 * So the grader gets a copy of the code that `class grade` would find, without course files, modules or links.
 */
import { existsSync, statSync } from 'node:fs';
import { skeletonFiles, usualRaft } from '../../class/intake/find-raft.ts';
import { filesInFolder } from '../../class/intake/handed-in.ts';
import { withOpen } from '../../class/intake/open-submission.ts';
import { buildPrograms } from '../../grade/build.ts';
import { foldersAround, isSamePlace, realPlace } from '../../output/places.ts';
import type { Lab } from '../../run/lab.ts';
import type { Grade } from '../../run/points.ts';
import { UsageError } from '../command-line.ts';
import { labsOnOffer, openCourse } from '../common/course.ts';
import { selectLabs } from '../common/selection.ts';
import { inKit } from '../places.ts';
import { type GradeOptions, gradeSubmission } from './grade-submission.ts';

/**
 * If the upload has several Rafts, such as a backup, this grades the one in the top folder or in `skeleton/`.
 *
 * @param courseFile - The instructor's file. The current folder may be the student's, so no other one is looked for.
 * @param prepare - Gets the labs before they are graded.
 */
export async function gradeUpload(
  folder: string,
  given: GradeOptions,
  courseFile: string | undefined,
  prepare?: (labs: readonly Lab[]) => void,
): Promise<Grade> {
  const course = courseFile === undefined ? null : await openCourse(courseFile);
  const options = { ...given, from: labsOnOffer(course, given) };
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new UsageError(`There is no folder ${folder}. Name the folder with the source code.`);
  }
  const skeleton = await untouchedFiles(folder);
  const labs = selectLabs(options);
  prepare?.(labs);
  const opening = { programs: await buildPrograms(), sandbox: options.sandbox, skeleton, labs };
  const files = () => filesInFolder(folder);
  return withOpen({ files }, opening, async (found) => {
    const usual = await usualRaft(files, found.problem);
    if (usual === null) return gradeSubmission(folder, options, found);
    // Choosing one is safe here, because the student reads this note at once, and can upload again.
    const note = `The submission has several Rafts. This is the grade of ${usual}.`;
    return withOpen({ files }, { ...opening, chosen: usual }, (work) =>
      gradeSubmission(folder, options, { ...work, notes: [note, ...work.notes] }),
    );
  });
}

/** The checksums of the kit's skeleton. There are none if that skeleton is the work to grade, as in a students' folder. */
async function untouchedFiles(folder: string): Promise<ReadonlySet<string>> {
  const skeleton = realPlace(inKit('skeleton'));
  const isGraded = [skeleton, ...foldersAround(skeleton)].some((one) => isSamePlace(one, folder));
  return isGraded ? new Set() : await skeletonFiles(skeleton);
}
