/** The work of `class gradebook`: reads the inputs, computes the accounts, and writes them with their reasons. */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { allLabs } from '../../../labs/optional.ts';
import type { ResultsDirectory } from '../../class/directory.ts';
import { type Account, accountsOf, resultsOf } from '../../class/gradebook/account.ts';
import {
  feedbackTexts,
  gradebookCsv,
  gradingsOf,
  missingIds,
  onlyLabs,
  readGrading,
} from '../../class/gradebook/gradebook.ts';
import type { LateRules } from '../../class/gradebook/late.ts';
import { policyOf, readPolicy } from '../../class/gradebook/late-policy.ts';
import { feedbackZip, fillWorksheet } from '../../class/gradebook/moodle.ts';
import {
  accountOf,
  accountText,
  differing,
  feedbackNote,
  reasonLines,
  reasonSummary,
  sentence,
} from '../../class/gradebook/reasons.ts';
import type { GradedClass } from '../../class/gradebook/students.ts';
import { readTable } from '../../class/lists/table.ts';
import { readTimeList, type TimeList } from '../../class/lists/time-list.ts';
import type { Course } from '../../grade/course/course.ts';
import { counted } from '../../run/report/words.ts';
import { UsageError } from '../command-line.ts';
import { openWholeCourse } from '../common/course.ts';
import { checkOutput, read } from '../common/files.ts';
import { convert } from '../common/formats.ts';
import { columnChoice, readList } from '../common/list-options.ts';
import { openResults } from '../common/stored-results.ts';
import { inOwnColumns, pointsOf, scaledColumns } from './grade-columns.ts';
import { FEEDBACK, type GradebookOptions, WORKSHEET } from './gradebook-options.ts';

/** The reasons of more students than this go into a file. */
const STUDENTS_SHOWN_MAX = 20;

const warn = (line: string): void => console.error(line);

export async function writeGradebook(
  paths: readonly string[],
  options: GradebookOptions,
): Promise<void> {
  const { out, lab, student, audience, safetyCap = null } = options;
  checkOptions(paths, options);
  const applied = await openWholeCourse(options.course);
  const course = applied?.course ?? null;
  const late = await lateRulesOf(options, course);
  const lists = listsOfTimes(late !== null, paths, options);
  const directories: ResultsDirectory[] = [];
  const gradings: GradedClass[] = [];
  for (const [at, path] of paths.entries()) {
    directories.push(await openResults(path, applied));
    const times = await readTimes(lists[at], options);
    gradings.push({ ...(await readGrading(path, applied, warn)), times });
  }
  const whole = accountsOf({ gradings, course: applied, safetyCap, late, audience }, warn);
  const all = lab === undefined ? whole : onlyLabs(lab, whole);
  const shown = student === undefined ? null : accountOf(student, all);
  const document =
    shown === null
      ? await documentOf(all, options, { course, directories })
      : accountText(shown, await scaledColumns(all, options, course));
  if (out !== undefined) await writeFile(out, document);
  await reportDifferences(shown === null ? all : [shown], options);
  if (out === undefined) process.stdout.write(document);
}

function checkOptions(paths: readonly string[], options: GradebookOptions): void {
  const { to, out, reasons, student, submitted } = options;
  const inputs = [options.export, options.late, ...(submitted ?? [])];
  for (const [option, file] of Object.entries({ '--out': out, '--reasons': reasons })) {
    if (file === undefined) continue;
    checkOutput(file);
    if (inputs.some((input) => input !== undefined && resolve(input) === resolve(file))) {
      throw new UsageError(
        `${option} would overwrite ${file}, which this command uses. Name another file.`,
      );
    }
    inputs.push(file);
  }
  if (to === FEEDBACK && out === undefined && student === undefined) {
    throw new UsageError(`--to ${FEEDBACK} makes a zip file. Name it: --out <file>`);
  }
  if (submitted !== undefined && submitted.length !== paths.length) {
    throw new UsageError(
      '--submitted needs one list for each folder of results, in the same order',
    );
  }
}

async function lateRulesOf(
  { late, due, submitted }: GradebookOptions,
  course: Course | null,
): Promise<LateRules | null> {
  const ids = allLabs.map(({ id }) => id);
  const named = late === undefined ? null : readPolicy(await read(late), late, ids);
  if (named !== null && course?.late) {
    warn(`${late} replaces the late policy and the extensions of ${course.file}.`);
  }
  const policy = policyOf(course, { policy: named, due });
  if (policy !== null) return { policy, due: due ?? null };
  if ((due ?? submitted) === undefined) return null;
  throw new UsageError('--due and --submitted need a policy. Add --late <file>');
}

/** The files with submission times. The default is Moodle's worksheet, which contains the times. */
function listsOfTimes(
  hasPolicy: boolean,
  paths: readonly string[],
  { submitted, worksheet }: GradebookOptions,
): readonly string[] {
  const isEnough = hasPolicy && worksheet !== undefined && paths.length === 1;
  return submitted ?? (isEnough ? [worksheet] : []);
}

async function readTimes(
  file: string | undefined,
  { columns, dateOrder, encoding }: GradebookOptions,
): Promise<TimeList | null> {
  if (file === undefined) return null;
  const reading = { columns: columnChoice(columns), dateOrder, print: warn };
  return readTimeList(await readList(file, encoding), file, reading);
}

async function documentOf(
  accounts: readonly Account[],
  options: GradebookOptions,
  { course, directories }: { course: Course | null; directories: readonly ResultsDirectory[] },
): Promise<string | Uint8Array> {
  const { to, lab, worksheet, audience, safetyCap = null } = options;
  // The others have a submission only in labs that `--lab` leaves out.
  const all = accounts.filter(({ labs }) =>
    labs.some(({ work, points }) => work !== null || points === null),
  );
  const filled = await inOwnColumns(all, options, course);
  if (filled !== null) return filled;
  if (to === undefined) return gradebookCsv(all);
  if (to === WORKSHEET) {
    const rows =
      worksheet === undefined
        ? null
        : readTable(await readList(worksheet, options.encoding), worksheet);
    return fillWorksheet(all, rows, warn, pointsOf(options.outOf));
  }
  if (to === FEEDBACK) {
    const chosen = lab === undefined ? directories : gradingsOf(lab, directories);
    return feedbackZip(all, await feedbackTexts(all, chosen, { audience, safetyCap }), warn);
  }
  for (const line of missingIds(to, all)) warn(line);
  warn('This file has new columns. To fill your own, add --export <csv>.');
  const people = new Map(all.map(({ id, person }) => [id, [person]]));
  const notes = new Map(all.map((account) => [account.id, feedbackNote(account)]));
  // An empty row would erase the student's grades.
  const results = all.map(resultsOf).filter(({ labs }) => labs.length > 0);
  return convert(results, { to, audience, notes, people });
}

/** Lists each student whose grade differs from the earned points, or is missing. */
async function reportDifferences(
  all: readonly Account[],
  { out, reasons, to, export: exported }: GradebookOptions,
): Promise<void> {
  const changed = differing(all);
  const lines = changed.flatMap(reasonLines);
  const isLong = changed.length > STUDENTS_SHOWN_MAX;
  const file = reasons ?? `${out?.replace(/\.\w+$/, '') ?? 'gradebook'}-reasons.txt`;
  // The file of an earlier run must not outlive its gradebook.
  if (isLong || reasons !== undefined || existsSync(file))
    await writeFile(file, lines.map((line) => `${line}\n`).join(''));
  if (changed.length === 0) return;
  warn(
    `\nGrades that differ from the earned points, or are missing, for ${counted(changed.length, 'student')}: ${reasonSummary(changed)}.`,
  );
  for (const line of isLong ? [`The reasons are in ${file}.`] : lines) warn(line);
  const waiting = changed
    .filter(({ labs }) => labs.some(({ points }) => points === null))
    .map(({ id }) => id);
  const label = 'NOT GRADED; complete their grading, and run this command again';
  for (const line of sentence(label, waiting)) warn(line);
  if (waiting.length > 0 && exported === undefined && (to === 'canvas' || to === 'moodle')) {
    warn('Warning: an empty cell erases an earlier grade. To keep it, add --export <csv>.');
  }
}
