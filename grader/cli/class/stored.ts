/** The commands of `raft-lab class` that work on stored results, and play nothing. */
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { ResultsDirectory } from '../../class/directory.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { UsageError } from '../command-line.ts';
import { courseOption } from '../common/options.ts';
import { counted, print } from '../common/terminal.ts';
import { printGaps } from './gaps.ts';

export const earlierOption = () =>
  new Option('--earlier <results...>', 'results of earlier classes, to find copies of their code');

/**
 * Opens the results of earlier classes, whose code is compared with this class's to find copies. Prints which of their
 * submissions have no grade.
 *
 * @param named - The folders of `--earlier`.
 * @param results - Results folders of this class. They record the earlier classes, for a command without `--earlier`.
 */
export async function openEarlier(
  named: readonly string[] | undefined,
  results: readonly string[],
): Promise<readonly ResultsDirectory[]> {
  const { openEarlierClasses } = await import('../../class/earlier-classes.ts');
  const classes = await openEarlierClasses(named, results);
  await printGaps(classes.map(({ path }) => path));
  return classes;
}

/** Opens the course of a command on stored results, see `courseFileFor`. */
async function openCourseOf(
  results: string,
  named: string | undefined,
): Promise<AppliedCourse | null> {
  const { ResultsDirectory } = await import('../../class/directory.ts');
  const { openCourseOfResults } = await import('../common/course.ts');
  const { courseFileFor } = await import('./settings.ts');
  return openCourseOfResults(courseFileFor(named, await ResultsDirectory.open(results)));
}

export function addRescore(group: CommandUnknownOpts): void {
  group
    .command('rescore')
    .description(
      'Apply a changed course file to grades and feedback, without running anything again.',
    )
    .argument('<results>', 'folder of the earlier results, which stays as it is')
    .requiredOption('--out <folder>', 'new folder for the results')
    .addOption(courseOption())
    .addHelpText('after', '\nExample:\n  npx raft-lab class rescore results --out results-2')
    .action(async (results, { out, course: courseFlag }) => {
      const { rescore } = await import('../../class/merge.ts');
      const { openResults } = await import('../common/stored-results.ts');
      const course = await openCourseOf(results, courseFlag);
      if (course === null) {
        throw new UsageError('There is no course.yaml here. Name the file: --course <file>');
      }
      const earlierClasses = await openEarlier(undefined, [results]);
      const count = await rescore(await openResults(results, course), out, {
        course,
        earlierClasses,
      });
      print([
        `Rescored ${counted(count, 'submission')}. See ${out}/report.html and ${out}/grades.csv.`,
      ]);
      await printGaps([out]);
    });
}

export function addMerge(group: CommandUnknownOpts): void {
  group
    .command('merge')
    .description('Join the parts of a class that was graded with --shard.')
    .argument('<results...>', 'folders of all parts')
    .requiredOption('--out <folder>', 'new folder for the whole class')
    .addOption(courseOption())
    .addOption(earlierOption())
    .addHelpText(
      'after',
      '\nExample:\n  npx raft-lab class merge part-1 part-2 part-3 part-4 --out results',
    )
    .action(async (parts, { out, earlier, course: courseFlag }) => {
      const { merge } = await import('../../class/merge.ts');
      const course = await openCourseOf(parts[0] ?? '', courseFlag);
      const count = await merge(parts, out, {
        course,
        earlierClasses: await openEarlier(earlier, parts),
      });
      print([
        `Merged ${counted(count, 'submission')}. See ${out}/report.html and ${out}/grades.csv.`,
      ]);
      await printGaps([out]);
    });
}

export function addCompare(group: CommandUnknownOpts): void {
  group
    .command('compare')
    .description('Explain each grade that differs between two results.')
    .argument('<before>', 'folder of results')
    .argument('<after>', 'folder of results')
    .option('--course <file>', 'score both by this course file (default: the stored points)')
    .addHelpText(
      'after',
      `
Example:
  npx raft-lab class compare results results-2

Exit code: 0 if all grades are the same, otherwise 1.`,
    )
    .action(async (before, after, { course }) => {
      process.exitCode = (await compareResults(before, after, course)) === 0 ? 0 : 1;
    });
}

export function addReport(group: CommandUnknownOpts): void {
  group
    .command('report')
    .description(
      'Show progress across several results folders. Updates the report in the last one.',
    )
    .argument('<results...>', 'folders of results, the oldest first')
    .addOption(courseOption())
    .addOption(earlierOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab class report results-2A results-2B results
  npx raft-lab class report results --earlier ../2025/results`,
    )
    .action(async (paths, { earlier, course: courseFlag }) => {
      const { openResults } = await import('../common/stored-results.ts');
      const { isRescored } = await import('../../class/rescored.ts');
      const { writeSummaries } = await import('../../class/summaries.ts');
      const course = await openCourseOf(paths.at(-1) ?? '', courseFlag);
      const directories = await Promise.all(paths.map((path) => openResults(path, course)));
      const last = directories.at(-1);
      if (last === undefined) return;
      const earlierClasses = await openEarlier(earlier, [last.path]);
      const { owning } = await import('../../class/folder-lock.ts');
      const others = { before: directories.slice(0, -1), earlierClasses };
      const { hasUnknownGaps } = await import('../../class/ungraded.ts');
      // Locks the last folder while its report is rewritten.
      await owning(last.path, async () => writeSummaries(last, others, await hasUnknownGaps(last)));
      await printGaps(paths);
      print([`See ${last.path}/report.html.`]);
      if (!isRescored(last)) return;
      const command = `npx raft-lab class rescore ${shellWord(last.path)} --out <folder>`;
      print([`The files of each submission have the earlier points. To rewrite them: ${command}`]);
    });
}

/**
 * Prints the differences between two results folders, and returns how many grades differ.
 *
 * @param file - A course file by which both are scored first.
 */
export async function compareResults(
  before: string,
  after: string,
  file?: string,
): Promise<number> {
  const { compare } = await import('../../class/compare.ts');
  const { ResultsDirectory } = await import('../../class/directory.ts');
  const { asScoredBy } = await import('../../class/rescored.ts');
  const { openCourseOfResults } = await import('../common/course.ts');
  const { readUngraded } = await import('../../class/ungraded.ts');
  const course = file === undefined ? null : await openCourseOfResults(file);
  const grading = async (name: string) => {
    const directory = await asScoredBy(course, await ResultsDirectory.open(name));
    const ungraded = (await readUngraded(directory)).map(({ id }) => id);
    return { name, manifest: directory.manifest, all: await directory.readAll(), ungraded };
  };
  const { moved, lines } = compare(await grading(before), await grading(after));
  print(lines);
  await printGaps([before, after]);
  return moved;
}
