/**
 * Finds the column of a class list that has the names of the submissions, whatever its heading.
 *
 * For example, the folders are named after GitHub logins, and the list has these under the unknown heading `Repo`. Each
 * unused column is tried as a field, and the reading that gives the most submissions a student wins.
 */
import { ClassError } from '../class-error.ts';
import { tidied, withClassList } from '../intake/list-match.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { allMatch, DATE_OR_TIME, EMAIL, mostMatch } from './cells.ts';
import { type ClassList, classListOf } from './class-list.ts';
import { areDistinct, type ColumnChoice, columnsOf } from './columns.ts';
import type { ListField } from './headings.ts';
import type { ListColumn } from './layout.ts';
import { layoutOf } from './layout.ts';
import type { CsvTable } from './table.ts';

/** The maximum number of columns to try. Each trial matches the whole class. */
const TRIALS_MAX = 10;

/**
 * Reads a list as `classListOf` does, but also uses an ignored column if more submissions then have a student.
 *
 * @param submissions - Is called only if the list has such a column to try.
 */
export async function listMatching(
  table: CsvTable,
  choice: ColumnChoice,
  submissions: () => Promise<readonly ClassSubmission[]>,
): Promise<ClassList> {
  // The list as it is read without any trial; `null` if it is refused.
  const plain = tryReading(table, choice);
  const used = new Set([...(plain?.fields.values() ?? [])].map(({ at }) => at));
  const isCandidate = ({ at, heading }: ListColumn): boolean =>
    plain === null ? heading !== '' : !used.has(at);
  // If the list was refused, its headings may just be unknown. Naming any column, here the first, makes `layoutOf`
  // accept them.
  const columns = columnsOf(plain?.layout ?? layoutOf(table, [...choice.values(), '1']))
    .filter(isCandidate)
    .filter(canIdentify)
    .slice(0, TRIALS_MAX);
  const all = columns.length === 0 ? [] : await submissions();
  const isTaken = (field: ListField): number => Number(plain?.fields.has(field) ?? false);
  let best = { list: plain, count: matchCount(all, plain) };
  for (const column of columns) {
    const fields = fieldsFor(column).filter((field) => !choice.has(field));
    // Fields that have no column yet are tried first.
    for (const field of fields.sort((one, other) => isTaken(one) - isTaken(other))) {
      if (best.count === all.length) break;
      const list = tryReading(table, new Map([...choice, [field, `${column.at + 1}`]]));
      const count = matchCount(all, list);
      if (count > best.count) best = { list, count };
    }
  }
  return best.list ?? classListOf(table, choice);
}

function tryReading(table: CsvTable, choice: ColumnChoice): ClassList | null {
  try {
    return classListOf(table, choice);
  } catch (error) {
    if (error instanceof ClassError) return null;
    throw error;
  }
}

/** A single character, a number of two digits, or a number with a fraction, such as `12.5`. */
const POINTS_OR_ROW_NUMBER = /^(.|\d\d|\d+[.,]\d*[1-9]\d*)$/;

/** Has four digits in a row, as `s1234` does, or has no letter at all. */
const STUDENT_NUMBER = /\d{4}|^\P{L}+$/u;

/** Has a space, or a letter of a script without capitals, such as Chinese. */
const NAME = /[\s\p{Lo}]/u;

/**
 * True if a column can have ids or names. Points and row numbers cannot, although they occur in the names of files by
 * chance.
 */
function canIdentify({ values }: ListColumn): boolean {
  const hasSmall = values.some((value) => POINTS_OR_ROW_NUMBER.test(value));
  return !hasSmall && areDistinct(values) && !mostMatch(values, DATE_OR_TIME);
}

/** The fields that a column can have, by the look of its cells. */
function fieldsFor({ values }: ListColumn): readonly ListField[] {
  if (allMatch(values, EMAIL)) return ['email'];
  if (mostMatch(values, STUDENT_NUMBER)) return ['student', 'login'];
  return mostMatch(values, NAME) ? ['name'] : ['login', 'student'];
}

/** Counts the submissions that somebody handed in, and that have a student on the list. */
function matchCount(all: readonly ClassSubmission[], list: ClassList | null): number {
  if (list === null || all.length === 0) return 0;
  const { submissions } = withClassList(all, tidied(list.students.map(({ person }) => person)));
  return submissions.filter(({ match, attempts }) => match !== 'none' && attempts.length > 0)
    .length;
}
