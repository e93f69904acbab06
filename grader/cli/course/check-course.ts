/**
 * The work of `course check`. It prints a summary of a course file, and looks for unfair private scenarios: those that
 * a correct Raft fails.
 */

import { plainly } from '../../base/text/visible.ts';
import { readCorrections } from '../../class/lists/correction-list.ts';
import { readTable } from '../../class/lists/table.ts';
import type { Course } from '../../grade/course/course.ts';
import type { Lab } from '../../run/lab.ts';
import { readList } from '../common/list-options.ts';
import { ProgressLine } from '../common/progress-line.ts';
import { print } from '../common/terminal.ts';
import { correctRafts, type RaftChoice } from './correct-rafts.ts';
import { fairnessLines, playOnCorrectRafts } from './fairness.ts';
import { overview } from './overview.ts';
import { courseWarnings } from './warnings.ts';

const NO_RAFTS = [
  'The private scenarios compile, but they were NOT PLAYED. The package has no correct Raft, because students may have it.',
  'To run them, do one of these:',
  '  on the reference and all variants:  node <clone of the kit>/grader/cli/raft-lab.mjs course check',
  '  on the correct Rafts of lab 2T:     add --subjects <file>, which `kit subjects` writes in a clone (labs 2A and 2B)',
  '  on your own solution:               add --raft <folder>',
];

/** Returns the exit code: 1 if a private scenario is unfair, 3 if there is no Raft to play them on, otherwise 0. */
export async function checkCourse(
  course: Course,
  labs: readonly Lab[],
  {
    seeds,
    encoding,
    ...choice
  }: RaftChoice & { readonly seeds: number; readonly encoding?: string },
): Promise<0 | 1 | 3> {
  print([...overview(course, labs), '', ...courseWarnings(course).map(plainly)]);
  if (course.corrections !== undefined) {
    const table = readTable(await readList(course.corrections, encoding), course.corrections);
    const ids = course.labs.map(({ id }) => id);
    // The rows are not needed here. Reading them throws if the list has a mistake.
    readCorrections(table, ids);
  }
  if (!labs.some(({ scenarios }) => scenarios.some(({ isPrivate }) => isPrivate))) {
    print([`${course.file} is valid. It has no private scenarios.`]);
    return 0;
  }
  const { rafts, origin } = await correctRafts(choice);
  if (rafts.length === 0) {
    print(NO_RAFTS);
    return 3;
  }
  print([`Running the private scenarios on ${origin}.`]);
  const progress = new ProgressLine();
  const onProgress = (text: string): void => progress.show(text);
  const all = await playOnCorrectRafts(labs, rafts, { seeds, onProgress }).finally(() =>
    progress.clear(),
  );
  const isFair = all.every(({ failed }) => failed.length === 0);
  print([...all.flatMap(fairnessLines), '']);
  if (isFair && all.some(({ played }) => played.length === 0)) {
    print(['The open scenarios were NOT PLAYED. Add --raft <folder>, or run this in a clone.']);
    return 3;
  }
  print([
    isFair
      ? `${course.file} is valid. None of these Rafts fails a private scenario.`
      : 'A correct Raft would lose points. Demand only what the paper demands, or drop the scenario.',
  ]);
  return isFair ? 0 : 1;
}
