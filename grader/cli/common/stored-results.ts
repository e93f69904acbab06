/** The results folders that a command line names. */

import { plainly } from '../../base/text/visible.ts';
import { ResultsDirectory } from '../../class/directory.ts';
import { asScoredBy } from '../../class/rescored.ts';
import { type AppliedCourse, isWholeLab } from '../../grade/course/applied-course.ts';
import { isSameId } from '../../grade/course/apply.ts';

/**
 * Opens a results folder, and scores it by the course if there is one. Prints a note for each mismatch between the two.
 */
export async function openResults(
  path: string,
  applied: AppliedCourse | null,
  print = (line: string): void => console.error(`Note: ${line}`),
): Promise<ResultsDirectory> {
  const stored = await ResultsDirectory.open(path);
  for (const note of await notesOn(stored, applied)) print(plainly(`${path} ${note}`));
  return asScoredBy(applied, stored);
}

/** Lists the mismatches between a results folder and a course. Each is a sentence whose subject is the folder. */
async function notesOn(
  stored: ResultsDirectory,
  applied: AppliedCourse | null,
): Promise<readonly string[]> {
  const { manifest } = stored;
  if (applied === null) {
    return manifest.course === undefined
      ? []
      : ['was graded with a course file, and keeps those points. To read the file, add --course.'];
  }
  // The first submission stands for all.
  const [first] = await stored.ids();
  const graded = first === undefined ? [] : (await stored.read(first)).results.labs;
  return manifest.labs.flatMap(({ id, scenarios: played }) => {
    const rules = applied.course.labs.find((lab) => lab.id === id);
    if (rules === undefined) return [`has lab ${id}, which does not count and is left out.`];
    // The course may give a weight to a scenario that was added after the grading.
    const playedOrDropped = [...played, ...rules.drop];
    const missing = Object.entries(rules.weights)
      .filter(([, weight]) => weight !== 0)
      .map(([weighted]) => weighted)
      .filter((weighted) => !playedOrDropped.some((known) => isSameId(known, weighted)));
    // A grading with --scenario lacks scenarios on purpose.
    const isWhole = graded.some((lab) => lab.id === id && isWholeLab(lab));
    if (missing.length === 0 || !isWhole) return [];
    return [
      `has no result for ${missing.join(', ')}, to which ${applied.course.file} gives a weight.`,
    ];
  });
}
