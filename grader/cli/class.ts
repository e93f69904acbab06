/** `raft-lab class`: grades many submissions, and works with their stored results. */

import { join } from 'node:path';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { ClassCheck } from '../class/check-class.ts';
import type { ClassGrading } from '../class/grade-class.ts';
import { defaultJobs } from '../grade/process/capacity.ts';
import { shellWord } from '../run/report/replay-hint.ts';
import { plainly } from '../run/report/visible.ts';
import { CLASS_LEVEL } from '../sandbox/launch/level.ts';
import { addGradebook } from './class/gradebook.ts';
import {
  addCompare,
  addMerge,
  addReport,
  addRescore,
  compareResults,
  earlierOption,
  openEarlier,
} from './class/stored.ts';
import { UsageError } from './command-line.ts';
import { columnsOption, encodingOption, listOption, readRoster } from './common/list-options.ts';
import {
  courseOption,
  jobsOption,
  labOption,
  saltOption,
  sandboxOption,
  scenarioOption,
  seedChoice,
  seedOption,
  seedsOption,
  tracesOption,
} from './common/options.ts';
import { openInBrowser } from './common/picture.ts';
import { counted, print } from './common/terminal.ts';
import { checkGrading } from './doctor.ts';
import { baseOption } from './kit/solution.ts';
import { inKit } from './places.ts';

export function addClass(program: CommandUnknownOpts): void {
  const group = program
    .command('class')
    .description('Grade many submissions, and fill the gradebook.');
  addGrade(group);
  addRegrade(group);
  addRescore(group);
  addMerge(group);
  addCompare(group);
  addReport(group);
  addGradebook(group);
}

const resumeOption = () => new Option('--resume', 'continue an interrupted grading');

const attemptOption = () =>
  new Option('--attempt <which>', 'the attempt that counts, if there are several').choices([
    'last',
    'best',
  ] as const);

/** The exit code if some submissions could not be read or, with `--check`, cannot run. */
const UNREADABLE = 3;

function addGrade(group: CommandUnknownOpts): void {
  group
    .command('grade')
    .description('Grade all submissions, as a course platform exports them.')
    .argument('<submissions>', 'folder or zip file that a course platform exports')
    .option('--out <folder>', 'new folder for the results', 'results')
    .option('--check', 'only find, build and load the code of each submission')
    .addOption(listOption())
    .addOption(columnsOption())
    .addOption(encodingOption())
    .addOption(attemptOption().default('last' as const))
    .addOption(earlierOption())
    .addOption(baseOption())
    .addOption(resumeOption())
    .option('--shard <i/n>', 'grade only part i of n; class merge joins the parts')
    .addOption(courseOption())
    .addOption(labOption())
    .addOption(scenarioOption())
    .addOption(seedOption())
    .addOption(seedsOption())
    .addOption(saltOption())
    .addOption(jobsOption())
    .addOption(sandboxOption(CLASS_LEVEL))
    .addOption(tracesOption())
    .option('--open', 'open the report in your browser')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab class grade submissions.zip --check
  npx raft-lab class grade submissions.zip --salt <word> --roster class.csv
  npx raft-lab class grade submissions.zip --salt <word> --roster class.csv --resume
  npx raft-lab class grade submissions --salt <word> --out part-2 --shard 2/4

Then open results/report.html. docs/teachers/class-grading.md describes all files.
Exit code: 0 if everybody has a grade, 1 after an error in the kit, 2 for a wrong
command line, 3 if some submissions could not be read. With --check, 3 also means
that some cannot run and will get 0 points.`,
    )
    .action(async (folder, flags) => {
      const { out, resume = false, shard, sandbox, jobs, traces, open, ...options } = flags;
      const { check = false, roster, columns, encoding, attempt, earlier, ...selection } = options;
      const { isSubmission } = await import('../class/grade-class.ts');
      const { readShard } = await import('../class/shard.ts');
      const { selectLabs } = await import('./common/selection.ts');
      const { courseFileFrom, openWholeCourse, refuseDropped } = await import('./common/course.ts');
      const { dueDateWarning } = await import('./course/warnings.ts');
      if (isSubmission(folder)) {
        const command = `npx raft-lab grade ${shellWord(folder)}`;
        throw new UsageError(`${folder} is a single submission. To grade it: ${command}`);
      }
      const course = await openWholeCourse(selection.course);
      if (course !== null) refuseDropped(course.course, selection);
      const labs = selectLabs({ ...selection, ...(course && { from: course.labs }) });
      const list = await readRoster({ roster, columns, encoding }, folder);
      const source = { folder, attempt, list };
      const warning = dueDateWarning(course?.course, labs);

      if (check) {
        await checkAll({ ...source, labs, sandbox, jobs: jobs ?? defaultJobs() });
        print(warning);
        return;
      }
      await gradeAll({
        ...source,
        out,
        resume,
        sandbox,
        traces,
        ...(jobs === undefined ? {} : { jobs }),
        labs,
        seedChoice: seedChoice(selection),
        shard: shard === undefined ? null : readShard(shard),
        // `earlier` is the grading that a regrade builds on. The flag --earlier names other classes: `earlierClasses`.
        earlier: null,
        courseFile: courseFileFrom(out, course),
        base: options.base,
        earlierClasses: await openEarlier(earlier, resume ? [out] : []),
      });
      print(warning);
      if (open) await openInBrowser(join(out, 'report.html'), { hasLinks: true });
    });
}

/** Does `class grade --check`: finds, builds and loads each submission without grading it. Sets the exit code. */
async function checkAll(
  check: Omit<ClassCheck, 'programs' | 'skeleton' | 'print'> & Pick<ClassGrading, 'sandbox'>,
): Promise<void> {
  const { checkClass } = await import('../class/check-class.ts');
  const { buildPrograms } = await import('../grade/build.ts');
  await checkGrading(check.sandbox);
  const [programs, skeleton] = [await buildPrograms(), inKit('skeleton')];
  const failed = await checkClass({ ...check, programs, skeleton, print: console.log });
  process.exitCode = failed === 0 ? 0 : UNREADABLE;
}

function addRegrade(group: CommandUnknownOpts): void {
  group
    .command('regrade')
    .description('Grade a part of the class again, and explain each change.')
    .argument('<results>', 'folder of the earlier results, which stays as it is')
    .argument('<submissions>', 'the whole new export, or only the new submissions')
    .requiredOption('--out <folder>', 'new folder for the complete results')
    .addOption(
      new Option(
        '--only <which>',
        'latest: changed submissions; failed: also those with lost points',
      )
        .choices(['latest', 'failed'])
        .makeOptionMandatory(),
    )
    .option('--whole-class', 'drop the earlier submissions that are not in <submissions>')
    .addOption(saltOption('salt of the earlier grading'))
    .addOption(courseOption())
    .addOption(listOption())
    .addOption(columnsOption())
    .addOption(encodingOption())
    .addOption(attemptOption())
    .addOption(earlierOption())
    .addOption(baseOption())
    .addOption(resumeOption())
    .addOption(jobsOption())
    .addOption(tracesOption())
    .addHelpText(
      'after',
      `
The labs, seeds, sandbox, class list and --attempt are those of the earlier
grading. Repeat --salt if you used it. All grades get the points of the course file.

Examples:
  npx raft-lab class regrade results submissions --only latest --out results-2
  npx raft-lab class regrade results submissions --only failed --out results-2`,
    )
    .action(async (results, folder, flags) => {
      const {
        out,
        only,
        resume = false,
        salt,
        roster,
        columns,
        encoding,
        earlier,
        wholeClass = false,
        course: courseFlag,
        ...options
      } = flags;
      const { ResultsDirectory } = await import('../class/directory.ts');
      const { asScoredBy, requireCourse } = await import('../class/rescored.ts');
      const { courseFileFrom, openWholeCourse } = await import('./common/course.ts');
      const { classListOf, labsOf, seedChoiceOf } = await import('../class/regrade.ts');
      const { allLabs } = await import('../../labs/optional.ts');
      const course = await openWholeCourse(courseFlag);
      // The earlier results, with the points of the current course file. They supply the settings of the regrade.
      const from = await asScoredBy(course, await ResultsDirectory.open(results));
      requireCourse(course, from);
      const list = await readRoster({ roster, columns, encoding }, folder, from);
      await gradeAll({
        folder,
        out,
        resume,
        sandbox: from.manifest.sandbox,
        ...options,
        attempt: options.attempt ?? from.manifest.attempt ?? 'last',
        list: list ?? (await classListOf(from)),
        labs: await labsOf(from, course?.labs ?? allLabs),
        seedChoice: seedChoiceOf(from, salt),
        shard: null,
        courseFile: courseFileFrom(out, course),
        earlier: { from, only, isWholeClass: wholeClass },
        earlierClasses: await openEarlier(earlier, [results]),
      });
      await compareResults(results, out);
    });
}

/** The settings of a grading that come from the command line. {@link gradeAll} adds the others. */
type GradeAll = Omit<
  ClassGrading,
  'programs' | 'kit' | 'skeleton' | 'reference' | 'now' | 'print' | 'jobs'
> & {
  readonly jobs?: number;
};

/** Grades a class, prints a summary that names each submission without a grade, and sets the exit code. */
async function gradeAll(grading: GradeAll): Promise<void> {
  const { gradeClass } = await import('../class/grade-class.ts');
  const { kitLine, thisKit } = await import('../grade/kit.ts');
  const { buildPrograms } = await import('../grade/build.ts');
  const { referenceFingerprints } = await import('../publish/handout/fingerprints.ts');
  await checkGrading(grading.sandbox);
  const kit = await thisKit();
  const outcome = await gradeClass({
    jobs: defaultJobs(),
    ...grading,
    programs: await buildPrograms(),
    kit,
    skeleton: inKit('skeleton'),
    reference: await referenceFingerprints(),
    now: () => performance.now(),
    print: (line) => console.log(line),
  });
  const { graded, before: reused, faults, postponed, absent, unreadable, remarks } = outcome;
  const { out } = grading;
  print([
    '',
    `Graded ${counted(graded, 'submission')}, reused ${reused}.`,
    ...remarks.map(plainly),
    `See ${out}/report.html and ${out}/grades.csv.`,
  ]);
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
    const folders = grading.earlier === null ? out : `${grading.earlier.from.path} and ${out}`;
    print([
      `NOT GRADED earlier, and not in ${grading.folder}: ${names}. Add them, or remove them from ungraded.txt in ${folders}. Then run again with --resume.`,
    ]);
    process.exitCode = 2;
  }
  print([kitLine(kit)]);
}
