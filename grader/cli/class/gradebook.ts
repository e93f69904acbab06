/** `raft-lab class gradebook`: subtracts late days, and writes the file that a course platform imports. */
import { writeFile } from 'node:fs/promises';
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { formatsOfMany } from '../../class/formats/index.ts';
import { UsageError } from '../command-line.ts';
import { columnChoice, columnsOption, encodingOption, readList } from '../common/list-options.ts';
import { audienceOption, courseOption, labOption, safetyCapOption } from '../common/options.ts';

const WORKSHEET = 'moodle-worksheet';
const FEEDBACK = 'moodle-feedback';

const HELP = `
A policy for late submissions is a file such as
  {"version": 1, "graceMinutes": 15, "freeDays": 1, "percentPerDay": 10, "daysMax": 5}

  graceMinutes   minutes after the due date that are still on time
  freeDays       late days without penalty, per lab
  percentPerDay  deducted for each full or partial day
  daysMax        a submission that is later than this earns 0

The course file can have the policy and the due dates; the options win over it.
A policy can also contain
  budgetDays     additional late days without penalty, for all labs together
  due            due dates, such as {"2A": "2026-11-30 23:59 Europe/Berlin"}
  extensions     additional days for a student, such as {"ada": 3, "bob": {"2A": 7}}

Examples:
  npx raft-lab class gradebook results --export gradebook.csv --out import.csv
  npx raft-lab class gradebook results --export gradebook.csv --into "2A=Raft 1" \\
    --out import.csv
  npx raft-lab class gradebook results --to canvas --out canvas.csv
  npx raft-lab class gradebook results --to moodle-worksheet --worksheet grades.csv \\
    --out import.csv
  npx raft-lab class gradebook results --late policy.json \\
    --due "2026-11-30 23:59 Europe/Berlin"`;

const gradebookCommand = (group: CommandUnknownOpts) =>
  group
    .command('gradebook')
    .description('Apply late penalties, and write the gradebook. Stored grades do not change.')
    .argument('<results...>', 'folders of results, each for different labs')
    .addOption(
      new Option('--to <format>', 'format of a course platform').choices([
        ...formatsOfMany.keys(),
        'blackboard',
        'brightspace',
        WORKSHEET,
        FEEDBACK,
      ]),
    )
    .option('--out <file>', 'write to this file instead of the terminal')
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
    .optionsGroup('Late days:')
    .option('--late <file>', 'policy for late submissions')
    .option('--due <time>', 'due date, such as "2026-11-30 23:59 Europe/Berlin"')
    .option(
      '--submitted <csv...>',
      'submission times, if the export had none; one list for each folder of results',
    )
    .addOption(
      new Option('--date-order <order>', 'order of day, month and year in these lists').choices([
        'dmy',
        'mdy',
        'ymd',
      ] as const),
    )
    .addHelpText('after', HELP);

export function addGradebook(group: CommandUnknownOpts): void {
  gradebookCommand(group).action(async (results, options) => {
    const { to, out, worksheet, lab, audience, safetyCap = null, late, due, encoding } = options;
    const { checkOutput, read } = await import('../common/files.ts');
    const { readTimeList } = await import('../../class/lists/time-list.ts');
    const { readTable } = await import('../../class/lists/table.ts');
    const { inOwnColumns, pointsOf } = await import('../common/grade-columns.ts');
    const { openWholeCourse } = await import('../common/course.ts');
    const { openResults } = await import('../common/stored-results.ts');
    const { policyOf } = await import('../../class/gradebook/course-policy.ts');
    const gradebooks = await import('../../class/gradebook/gradebook.ts');
    const policies = await import('../../class/gradebook/late.ts');
    if (out !== undefined) checkOutput(out);
    checkListCount(options.submitted, results);
    const applied = await openWholeCourse(options.course);
    const course = applied?.course ?? null;
    const named = late === undefined ? null : policies.readPolicy(await read(late));
    const policy = policyOf(course, { policy: named, due });
    const lateOptions = { ...options, hasPolicy: policy !== null };
    if (policy === null && (due ?? options.submitted) !== undefined) {
      throw new UsageError('--due and --submitted need a policy. Add --late <file>');
    }
    const reading = {
      columns: columnChoice(options.columns),
      dateOrder: options.dateOrder,
      print: console.error,
    };
    const book = {
      gradings: await Promise.all(results.map((path) => openResults(path, applied))),
      audience,
      safetyCap,
      policy,
      due: due ?? null,
      warn: console.error,
      times: await Promise.all(
        listsOfTimes(lateOptions, results).map(async (path) =>
          readTimeList(await readList(path, encoding), path, reading),
        ),
      ),
    };
    const whole = await gradebooks.readGradebook(book);
    const all = lab === undefined ? whole : gradebooks.onlyLabs(lab, whole);
    const notes = policies.lateNotes(all);
    const document = async (): Promise<string | Uint8Array> => {
      const filled = await inOwnColumns(all, options, course);
      if (filled !== null) return filled;
      if (to === undefined) return gradebooks.gradebookCsv(all);
      if (to === WORKSHEET) {
        const { fillWorksheet } = await import('../../class/gradebook/moodle.ts');
        const rows =
          worksheet === undefined
            ? null
            : readTable(await readList(worksheet, encoding), worksheet);
        return fillWorksheet(all, rows, console.error, pointsOf(options.outOf));
      }
      if (to === FEEDBACK) {
        const { feedbackZip } = await import('../../class/gradebook/moodle.ts');
        const gradings =
          lab === undefined ? book.gradings : gradebooks.gradingsOf(lab, book.gradings);
        return feedbackZip(all, await gradebooks.feedbackTexts(all, { ...book, gradings }, notes));
      }
      const { resultsOf } = await import('../../class/gradebook/students.ts');
      const { convert } = await import('../common/formats.ts');
      for (const line of gradebooks.missingIds(to, all)) console.error(line);
      console.error('This file has new columns. To fill your own, add --export <csv>.');
      const people = new Map(all.map(({ id, person }) => [id, [person]]));
      return convert(all.map(resultsOf), { to, audience, notes, people });
    };
    if (out !== undefined) await writeFile(out, await document());
    else if (to !== FEEDBACK) process.stdout.write(await document());
    else throw new UsageError(`--to ${FEEDBACK} makes a zip file. Name it: --out <file>`);
  });
}

/** The files with submission times. The default is Moodle's worksheet, which contains the times. */
function listsOfTimes(
  {
    hasPolicy,
    submitted,
    worksheet,
  }: { hasPolicy: boolean; submitted?: readonly string[]; worksheet?: string },
  results: readonly string[],
): readonly string[] {
  const isEnough = hasPolicy && worksheet !== undefined && results.length === 1;
  return submitted ?? (isEnough ? [worksheet] : []);
}

function checkListCount(
  submitted: readonly string[] | undefined,
  results: readonly string[],
): void {
  if (submitted === undefined || submitted.length === results.length) return;
  throw new UsageError('--submitted needs one list for each folder of results, in the same order');
}
