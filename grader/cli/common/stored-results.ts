/** The results folders that a command line names. */
import { ResultsDirectory } from '../../class/directory.ts';
import { asScoredBy } from '../../class/rescored.ts';
import { type AppliedCourse, isWholeLab } from '../../grade/course/applied-course.ts';
import { isSameId } from '../../grade/course/apply.ts';
import { plainly } from '../../run/report/visible.ts';

/** Opens a results folder with the points of a course. Says so if course and folder do not fit each other fully. */
export async function openResults(
  path: string,
  applied: AppliedCourse | null,
  print = (line: string): void => console.error(`Note: ${line}`),
): Promise<ResultsDirectory> {
  const stored = await ResultsDirectory.open(path);
  for (const note of await notesOn(stored, applied)) print(plainly(`${path} ${note}`));
  return asScoredBy(applied, stored);
}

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
  const [first] = await stored.ids();
  const graded = first === undefined ? [] : (await stored.read(first)).results.labs;
  return manifest.labs.flatMap(({ id, scenarios: played }) => {
    const rules = applied.course.labs.find((one) => one.id === id);
    if (rules === undefined) return [`has lab ${id}, which does not count and is left out.`];
    const later = Object.entries(rules.weights).flatMap(([named, weight]) =>
      weight === 0 || [...played, ...rules.drop].some((one) => isSameId(one, named)) ? [] : named,
    );
    if (later.length === 0 || !graded.some((lab) => lab.id === id && isWholeLab(lab))) return [];
    return [
      `has no result for ${later.join(', ')}, to which ${applied.course.file} gives a weight.`,
    ];
  });
}
