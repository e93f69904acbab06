/** The options that say how to read a list of students. */
import { Option } from '@commander-js/extra-typings';
import type { ResultsDirectory } from '../../class/directory.ts';
import type { ClassSource } from '../../class/intake/cohort.ts';
import type { ColumnChoice } from '../../class/lists/columns.ts';
import { LIST_FIELDS, type ListField } from '../../class/lists/headings.ts';
import type { Roster } from '../../class/lists/read-list.ts';
import { UsageError } from '../command-line.ts';

export const listOption = () =>
  new Option('--roster <csv>', 'class list (CSV or .xlsx); its times and extensions are recorded');

export const encodingOption = () =>
  new Option('--encoding <name>', 'encoding of a list that is not in UTF-8, such as windows-1252');

export const columnsOption = () =>
  new Option('--columns <field=column...>', 'columns of the list, such as name=Alumno login=3');

/** Matches the comma in `name=Alumno,login=3`, but not one inside a heading, as in `name=Last, First`. */
const COMMA_BEFORE_FIELD = /,(?=\w+=)/;

/** Reads the words of `--columns`. */
export function columnChoice(words: readonly string[] = []): ColumnChoice {
  const choice = new Map<ListField, string>();
  for (const pair of words.flatMap((word) => word.split(COMMA_BEFORE_FIELD))) {
    const [, name, column] = /^(\w+)=(.+)$/s.exec(pair) ?? [];
    const field = LIST_FIELDS.find((known) => known === name);
    if (field === undefined || column === undefined || choice.has(field)) {
      throw new UsageError(
        `--columns cannot use "${pair}". Write <field>=<heading or number>, once for each field. The fields are ${LIST_FIELDS.join(', ')}.`,
      );
    }
    choice.set(field, column.trim());
  }
  return choice;
}

/** Reads a list from a text file or an .xlsx workbook, and returns it as CSV. */
export async function readList(path: string, encoding: string | undefined): Promise<Buffer> {
  const { asCsv } = await import('../../class/lists/list-file.ts');
  const { read } = await import('./files.ts');
  return asCsv(await read(path), path, { encoding, print: console.error });
}

export interface RosterOptions {
  readonly roster?: string;
  readonly columns?: readonly string[];
  readonly encoding?: string;
}

/**
 * Reads the list of `--roster` for the submissions in a folder or archive, and prints how it was read. A
 * download of Classroom 50 brings its own list.
 *
 * @param from - The earlier results, in a regrade.
 */
export async function readRoster(
  { roster, columns, encoding }: RosterOptions,
  folder: string,
  from?: ResultsDirectory,
): Promise<(Roster & Pick<ClassSource, 'hasTeams'>) | null> {
  if (roster === undefined) return readListInDownload(folder, from);
  const { readListOfClass } = await import('../../class/lists/read-list.ts');
  const { findSubmissions } = await import('../../class/intake/submissions.ts');
  const { submissionsOf } = await import('../../class/regrade.ts');
  // `readListOfClass` compares the list with the submissions' names, to find the column that identifies a student.
  const submissions = async () => {
    const found = await findSubmissions(folder);
    found.close();
    return [...found.submissions, ...(from === undefined ? [] : await submissionsOf(from, true))];
  };
  const options = { columns: columnChoice(columns), print: console.log, submissions };
  const listed = await readListOfClass(await readList(roster, encoding), roster, options);
  return { ...listed, hasTeams: options.columns.has('group') };
}

/** Returns the students of Classroom 50's `scores.csv`, after those of the earlier class list; `null` without that file. */
async function readListInDownload(
  folder: string,
  from: ResultsDirectory | undefined,
): Promise<(Roster & Pick<ClassSource, 'hasTeams'>) | null> {
  const { studentsInDownload } = await import('../../class/intake/repositories/classroom50.ts');
  const students = await studentsInDownload(folder);
  if (students === null) return null;
  if (from === undefined) return { list: students };
  const { classListOf, hadTeams } = await import('../../class/regrade.ts');
  const { isSamePerson } = await import('../../class/intake/people.ts');
  const earlier = (await classListOf(from)) ?? [];
  const joiners = students.filter((one) => !earlier.some((known) => isSamePerson(known, one)));
  return { list: [...earlier, ...joiners], hasTeams: await hadTeams(from) };
}
