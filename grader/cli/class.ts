/** `raft-lab class`: grades many submissions, and works with their stored results. */

import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { addGradebook } from './class/gradebook.ts';
import { addQuestions } from './class/questions.ts';
import { addCompare, addMerge, addReport, addRescore, earlierOption } from './class/stored.ts';
import { columnsOption, encodingOption, listOption } from './common/list-options.ts';
import {
  classSandboxOption,
  courseOption,
  jobsOption,
  labOption,
  publicSeedOption,
  saltOption,
  scenarioOption,
  seedsOption,
  tracesOption,
} from './common/options.ts';
import { baseOption } from './kit/solution.ts';
import { obeying } from './option-rules.ts';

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
  addQuestions(group);
  addGradebook(group);
}

/** The options about the runs and the results. `--check` runs no scenario, and writes nothing. */
const FOR_RESULTS = [
  ...['--out', '--resume', '--shard', '--open', '--traces'],
  ...[
    '--earlier',
    '--base',
    '--seed',
    '--seeds',
    '--salt',
    '--repaired',
    '--reverted',
    '--whole-class',
    '--downloaded',
  ],
];

const FOR_THE_LIST = { '--columns': ['--roster'], '--encoding': ['--roster'] };

const resumeOption = () =>
  new Option('--resume', 'grade the submissions that an error has left ungraded');

const downloadedOption = () =>
  new Option('--downloaded <time>', 'time of this download, or "now"; a 0 for no upload needs it');

const repairedOption = () =>
  new Option('--repaired <students...>', 'you have changed their code; it keeps its time');

const revertedOption = () =>
  new Option(
    '--reverted <students...>',
    'they have gone back to earlier code, or you undo a repair',
  );

const wholeClassOption = () =>
  new Option('--whole-class', 'drop the earlier submissions that are not in <submissions>');

const attemptOption = () =>
  new Option('--attempt <which>', 'the attempt that counts; at first, the last').choices([
    'last',
    'best',
  ] as const);

function addGrade(group: CommandUnknownOpts): void {
  group
    .command('grade')
    .description('Grade all submissions, as a course platform exports them.')
    .argument('<submissions>', 'folder or zip file that a course platform exports')
    .option('--out <folder>', 'new folder for the results (default: see below)')
    .option('--check', 'only find, build and load the code of each submission')
    .addOption(listOption())
    .addOption(downloadedOption())
    .addOption(columnsOption())
    .addOption(encodingOption())
    .addOption(attemptOption())
    .addOption(repairedOption())
    .addOption(revertedOption())
    .addOption(wholeClassOption())
    .addOption(earlierOption())
    .addOption(baseOption())
    .addOption(resumeOption())
    .option('--shard <i/n>', 'grade only part i of n; class merge joins the parts')
    .addOption(courseOption())
    .addOption(labOption())
    .addOption(scenarioOption())
    .addOption(publicSeedOption())
    .addOption(seedsOption())
    .addOption(saltOption("secret word that selects the seeds (default: the term's own)"))
    .addOption(jobsOption())
    .addOption(classSandboxOption('the strongest that works'))
    .addOption(tracesOption())
    .option('--open', 'open the report in your browser')
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab class grade submissions.zip --check
  npx raft-lab class grade submissions.zip --roster class.csv --lab 2A
  npx raft-lab class grade submissions.zip --roster class.csv --resume
  npx raft-lab class grade submissions --out part-2 --shard 2/4

Beside a course file, --lab 2A writes results-2A. After a new download, the same
command grades what has changed, into results-2A-2. Otherwise the folder is results.
Open its report.html. docs/teachers/class-grading.md describes all files.
Exit code: 0 if everybody has a grade, 1 after an error in the kit, 2 for a wrong
command line, 3 if some submissions could not be read. With --check, 3 also means
that some cannot run and will get 0 points.`,
    )
    .hook('preAction', obeying({ excludes: { '--check': FOR_RESULTS }, needs: FOR_THE_LIST }))
    .action(async (folder, flags) => {
      const { gradeExport } = await import('./class/grade.ts');
      await gradeExport(folder, flags);
    });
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
        .default('latest' as const),
    )
    .addOption(repairedOption())
    .addOption(revertedOption())
    .addOption(wholeClassOption())
    .addOption(saltOption('salt of the earlier grading, if you chose it'))
    .addOption(classSandboxOption('that of the earlier grading'))
    .addOption(courseOption())
    .addOption(listOption())
    .addOption(downloadedOption())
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
The labs, seeds, class list and --attempt are those of the earlier grading.
All grades get the points of the course file. The new results replace the earlier
ones in the gradebook. Changed code gets its time from the export or from --roster.

Examples:
  npx raft-lab class regrade results submissions --roster class.csv --out results-2
  npx raft-lab class regrade results submissions --only failed --out results-2`,
    )
    .hook('preAction', obeying({ needs: FOR_THE_LIST }))
    .action(async (results, folder, flags) => {
      const { regradeExport } = await import('./class/grade.ts');
      await regradeExport(results, folder, flags);
    });
}
