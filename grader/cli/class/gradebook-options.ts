/** The options and the help of `raft-lab class gradebook`. */
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { columnsOption, encodingOption } from '../common/list-options.ts';
import { audienceOption, courseOption, labOption, safetyCapOption } from '../common/options.ts';

export const WORKSHEET = 'moodle-worksheet';
const MOODLE_FEEDBACK = 'moodle-feedback';
export const CANVAS_FEEDBACK = 'canvas-feedback';

/** The platform of each feedback format. */
export const FEEDBACK_PLATFORMS: Readonly<Record<string, string>> = {
  [CANVAS_FEEDBACK]: 'canvas',
  [MOODLE_FEEDBACK]: 'moodle',
};

const HELP = `
Without <results>, the command takes the newest results in the folder of the
course file. That file has the late policy, the corrections and the columns.
term.json, beside it, keeps each list of times and each imported grade.
docs/teachers/gradebooks.md describes the steps for each platform.

Examples:
  npx raft-lab class gradebook --lab 2A --export gradebook.csv --out import.csv
  npx raft-lab class gradebook --worksheet sheet-2A.csv --out import.csv
  npx raft-lab class gradebook results --export gradebook.csv --into "2A=Raft 1" \\
    --out import.csv
  npx raft-lab class gradebook --student ada

Exit code: 0 if every grade is certain. 3 if some are in doubt; the file has the
others. 2 if the command refuses its input, and writes no file.`;

export const gradebookCommand = (group: CommandUnknownOpts) =>
  group
    .command('gradebook')
    .description(
      'Apply late penalties and corrections, and write the file that a platform imports.',
    )
    .argument('[results...]', 'folders of results (default: those beside the course file)')
    .addOption(
      new Option('--to <format>', 'format of a course platform').choices([
        'canvas',
        'moodle',
        'blackboard',
        'brightspace',
        WORKSHEET,
        MOODLE_FEEDBACK,
        CANVAS_FEEDBACK,
      ]),
    )
    .option('--out <file>', 'write to this file instead of the terminal')
    .option('--student <name>', "write one student's account in words, and no gradebook")
    .option('--reasons <file>', 'write the reasons for all changed and missing grades to this file')
    .option('--corrections <csv>', 'corrections to add to those of the course file')
    .option('--worksheet <csv>', 'grading worksheet from Moodle, to be filled in')
    .addOption(labOption())
    .addOption(audienceOption())
    .addOption(courseOption())
    .addOption(safetyCapOption())
    .addOption(columnsOption())
    .addOption(encodingOption())
    .optionsGroup('Your own columns:')
    .option('--export <csv>', 'gradebook that the platform exported, to be filled in')
    .option('--into <column...>', 'name or id of the column; for single labs: 2A=<column>')
    .option('--out-of <points>', 'points of the column, if the export does not state them')
    .option('--replace <student...>', 'replace the entries by hand of these students')
    .optionsGroup('Late days:')
    .option('--late <file>', 'policy for late submissions, if the course file has none')
    .option('--due <time>', 'due date, such as "2026-11-30 23:59 Europe/Berlin"')
    .option('--submitted <csv...>', 'submission times, if the results have none')
    .option(
      '--forget <list...>',
      'remove lists that the term has kept, by the names of their files; term.json if that is lost',
    )
    .addOption(
      new Option('--date-order <order>', 'order of day, month and year in these lists').choices([
        'dmy',
        'mdy',
        'ymd',
      ] as const),
    )
    .addHelpText('after', HELP);

export type GradebookOptions = ReturnType<ReturnType<typeof gradebookCommand>['opts']>;
