/** `raft-lab grade`: the points of one submission. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { Grade } from '../run/points.ts';
import { DEFAULT_LEVEL } from '../sandbox/launch/level.ts';
import {
  audienceOption,
  courseOption,
  formatOption,
  jobsOption,
  labOption,
  RAFT_PLACE,
  saltOption,
  sandboxOption,
  scenarioOption,
  seedOption,
  seedsOption,
  upTo,
} from './common/options.ts';
import { obeying } from './option-rules.ts';
import type { GradeOptions } from './submission/grade-submission.ts';
import type { ResultsFile } from './submission/results-file.ts';

const RULES = {
  needs: { '--audience': ['--to'], '--to': ['--json'] },
  // A grading for a platform makes no pictures.
  excludes: { '--to': ['--open'] },
};

type GradeFolder = (folder: string, options: GradeOptions) => Promise<Grade>;

/** Grades the code in a folder, with the labs and points of the course file if there is one. */
const gradeWithCourse: GradeFolder = async (folder, options) => {
  const { labsOnOffer, noteIgnoredCourse, openCourse, refuseCourseIn } = await import(
    './common/course.ts'
  );
  if (options.to !== undefined) {
    const { gradeUpload } = await import('./submission/grade-upload.ts');
    if (options.course === undefined) noteIgnoredCourse();
    return gradeUpload(folder, options, options.course);
  }
  const { gradeSubmission } = await import('./submission/grade-submission.ts');
  if (options.results && options.course === undefined) refuseCourseIn(folder);
  const course = await openCourse(options.course);
  if (course !== null && options.course === undefined) options.results?.trusted.push('course');
  return gradeSubmission(folder, { ...options, from: labsOnOffer(course, options) });
};

/** Opens the `--json` file, if there is one. */
async function openResults(
  path: string | undefined,
  folder: string,
  options: GradeOptions,
): Promise<ResultsFile | null> {
  if (path === undefined) return null;
  const { ResultsFile } = await import('./submission/results-file.ts');
  return new ResultsFile(path, folder, options);
}

/**
 * Adds the command `grade`.
 *
 * @param grade - Grades the folder that the command line names. An autograder passes its own function, which treats
 *   every folder as an upload.
 */
export function addGrade(program: CommandUnknownOpts, grade = gradeWithCourse): void {
  program
    .command('grade')
    .description('Show the points of a Raft, and explain failures.')
    .argument('<folder>', RAFT_PLACE)
    .addOption(labOption())
    .addOption(scenarioOption())
    .addOption(courseOption())
    .addOption(seedOption())
    .addOption(seedsOption())
    .addOption(saltOption())
    .option('--beside <folder>', 'another Raft, which runs on every second server')
    .addOption(jobsOption())
    .addOption(sandboxOption(DEFAULT_LEVEL))
    .option('--failures <count>', 'failures to explain', upTo(1_000), 3)
    .option('--trace <file>', 'record a single run in this file')
    .option('--open', 'open the picture of the first failure in your browser')
    .optionsGroup('Results as a file:')
    .option('--json <file>', 'write the results to this file, again after each scenario')
    .addOption(formatOption('format of the --json file, for a course platform'))
    .addOption(audienceOption())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab grade skeleton --lab 2A
  npx raft-lab grade skeleton --scenario 2A.3 --seed 5 --seeds 1 --trace trace.jsonl

Without --to, the --json file has all results. With --to, the folder is an upload:
only its source code counts, and only a course file that --course names.
To grade a class: npx raft-lab class grade --help
Exit code: 0 for all points, 1 for lost points, 2 for a wrong command line.`,
    )
    // A salt conflicts with --seed, also if it comes from the environment. Reports show commands with --seed, which
    // must always work, so --seed discards that salt.
    .on('option:seed', () => delete process.env['RAFT_LAB_SALT'])
    .hook('preAction', obeying(RULES))
    .action(async (folder, options) => {
      // This comes first, so that no failure leaves an earlier grade in the file.
      using results = await openResults(options.json, folder, options);
      const { earned, points } = await grade(folder, { ...options, results });
      process.exitCode = earned === points ? 0 : 1;
    });
}
