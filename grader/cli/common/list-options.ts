/** The options that say how to read a list of students. */
import { Option } from '@commander-js/extra-typings';
import type { Person } from '../../class/formats/person.ts';
import type { ColumnChoice } from '../../class/lists/columns.ts';
import { LIST_FIELDS, type ListField } from '../../class/lists/headings.ts';
import { UsageError } from '../command-line.ts';

export const columnsOption = () =>
  new Option('--columns <field=column...>', 'columns of the list, such as name=Alumno login=3');

/** Reads the words of `--columns`. */
export function columnChoice(words: readonly string[] = []): ColumnChoice {
  const choice = new Map<ListField, string>();
  for (const pair of words.flatMap((word) => word.split(/,(?=\w+=)/))) {
    const [, name, column] = /^(\w+)=(.+)$/s.exec(pair) ?? [];
    const field = LIST_FIELDS.find((one) => one === name);
    if (field === undefined || column === undefined || choice.has(field)) {
      throw new UsageError(
        `--columns cannot use "${pair}". Write <field>=<heading or number>, once for each field. The fields are ${LIST_FIELDS.join(', ')}.`,
      );
    }
    choice.set(field, column.trim());
  }
  return choice;
}

/** Reads the list of `--roster`, and prints how it was read. */
export async function readRoster(
  path: string | undefined,
  columns: readonly string[] | undefined,
): Promise<readonly Person[] | null> {
  if (path === undefined && columns !== undefined) {
    throw new UsageError('--columns needs a class list. Add --roster <csv>');
  }
  if (path === undefined) return null;
  const { readClassList } = await import('../../class/lists/read-list.ts');
  const { read } = await import('./files.ts');
  const options = { columns: columnChoice(columns), print: console.log };
  return readClassList(await read(path), path, options).map(({ person }) => person);
}
