/** Says how a list was read, so that the instructor sees a misreading before it changes a grade. */
import { counted } from '../../base/text/words.ts';
import { PERSON_FIELDS } from '../formats/person.ts';
import { repeatedIn } from '../intake/list-match.ts';
import { shownName } from '../intake/unreadable.ts';
import { allMatch, filledCells, NAME_WORDS } from './cells.ts';
import type { ClassList } from './class-list.ts';
import { type ColumnChoice, columnName, columnsOf } from './columns.ts';
import type { ListColumn } from './layout.ts';
import { inQuotes, type TableRow } from './table.ts';
import { refuseUncalculated } from './uncalculated.ts';

export interface ListOptions {
  readonly columns?: ColumnChoice | undefined;
  /** Gets the lines that say how the list was read. */
  readonly print?: (line: string) => void;
}

const SHOWN_MAX = 12;

/**
 * Returns the lines that say which columns were used, which rows were skipped, and who the first student is.
 *
 * @param isExport - True for a platform's gradebook that gets grades. Its other columns are not listed as ignored.
 * @param alsoUsed - Columns that the caller reads itself, and that are therefore not ignored.
 * @throws ClassError if such a gradebook has a formula without a result.
 */
export function describeList(
  { layout, fields, students, skipped }: ClassList,
  isExport = false,
  alsoUsed: readonly (ListColumn | undefined)[] = [],
): readonly string[] {
  if (isExport) refuseUncalculated(layout.file, [...layout.notes, ...layout.body]);
  const used = [...fields].sort(([, one], [, other]) => one.at - other.at);
  const ignored = columnsOf(layout)
    .filter(({ at }) => ![...fields.values(), ...alsoUsed].some((column) => column?.at === at))
    .filter(({ heading, values }) => heading !== '' || values.length > 0);
  const [firstField] = used[0] ?? [];
  const count = students.length - repeatedIn(students.map(({ person }) => person)).size;
  const first = Object.values(students[0]?.person ?? {}).map(shownName);
  return [
    `Read ${counted(count, 'student')} from ${layout.file}${layout.head === null ? ', which has no headings' : ''}.`,
    ...detail(
      'Columns',
      used.map(([field, column]) => `${field} = ${columnName(column)}`),
    ),
    ...detail('Ignored columns', isExport ? [] : ignored.map(columnName)),
    ...[...new Set(skipped.map(({ reason }) => reason))].flatMap((reason) =>
      detail(
        `Skipped lines (${reason})`,
        skipped.filter((one) => one.reason === reason).map(({ row }) => rowName(row)),
        Number.POSITIVE_INFINITY,
      ),
    ),
    `  First student: ${first.join(' | ')}`,
    ...(layout.head === null ? doubtAbout(students[0]?.row, firstField) : []),
  ];
}

/** Names the rows of a class list that repeat a student, and the cells that are lost with them. */
export function describeRepeats({ students }: ClassList): readonly string[] {
  const lines = new Map(students.map(({ person, row }) => [person, row.line]));
  const repeats = [...repeatedIn([...lines.keys()])].map(([person, first]) => {
    const lost = PERSON_FIELDS.filter(
      (field) => person[field] !== undefined && person[field] !== first[field],
    );
    const cells = lost.map((field) => `; ${field} ${inQuotes(person[field] ?? '')} is ignored`);
    return `${lines.get(person)} (see line ${lines.get(first)}${cells.join('')})`;
  });
  return detail('Skipped lines (repeated student)', repeats, Number.POSITIVE_INFINITY);
}

/**
 * Returns a hint if the first student of a list without headings may be headings in an unknown language: all cells are
 * capitalized words.
 */
function doubtAbout(row: TableRow | undefined, field = 'name'): readonly string[] {
  if (row === undefined || !allMatch(filledCells(row), NAME_WORDS)) return [];
  const option = `--columns ${field}=${inQuotes(filledCells(row)[0] ?? '')}`;
  return [`  If line ${row.line} has headings, say what they mean, such as ${option}`];
}

function rowName(row: TableRow): string {
  return `${row.line} (${inQuotes(filledCells(row)[0] ?? '')})`;
}

/** One indented line about the items, or no line if there are none. */
export function detail(
  label: string,
  items: readonly string[],
  max = SHOWN_MAX,
): readonly string[] {
  if (items.length === 0) return [];
  const rest = items.length > max ? ` and ${items.length - max} more` : '';
  return [`  ${label}: ${items.slice(0, max).join(', ')}${rest}`];
}
