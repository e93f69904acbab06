/** The results folders that a command line names. */
import { ResultsDirectory } from '../../class/directory.ts';
import { asScoredBy } from '../../class/rescored.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { plainly } from '../../run/report/terminal.ts';

/** Opens a results folder with the points of a course. Says so if course and folder do not fit each other fully. */
export async function openResults(
  path: string,
  applied: AppliedCourse | null,
  print = (line: string): void => console.error(`Note: ${line}`),
): Promise<ResultsDirectory> {
  const stored = await ResultsDirectory.open(path);
  for (const note of notesOn(stored, applied)) print(plainly(`${path} ${note}`));
  return asScoredBy(applied, stored);
}

function notesOn({ manifest }: ResultsDirectory, applied: AppliedCourse | null): readonly string[] {
  if (applied === null) {
    return manifest.course === undefined
      ? []
      : ['was graded with a course file, and keeps those points. To read the file, add --course.'];
  }
  return manifest.labs.flatMap(({ id, scenarios: played }) => {
    const lab = applied.labs.find((one) => one.id === id);
    if (lab === undefined) return [`has lab ${id}, which does not count and is left out.`];
    const { length } = lab.scenarios.filter((scenario) => !played.includes(scenario.id));
    if (length === 0 || lab.scoring === undefined) return [];
    return [`has no result for ${length} of the ${lab.scenarios.length} scenarios of lab ${id}.`];
  });
}
