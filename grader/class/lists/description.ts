/** Says how a list was read, so that the instructor sees a misreading before it changes a grade. */
import { counted } from '../../run/report/words.ts';
import { printable } from '../intake/unreadable.ts';
import { allMatch, filledCells, NAME_WORDS } from './cells.ts';
import type { ClassList } from './class-list.ts';
import { columnName, columnsOf } from './columns.ts';
import { inQuotes, type TableRow } from './table.ts';

const SHOWN_MAX = 12;

/** @param isExport - True for a gradebook that gets grades, whose other columns are not ignored. */
export function describeList(
  { layout, fields, students }: ClassList,
  isExport = false,
): readonly string[] {
  const used = [...fields].sort(([, one], [, other]) => one.at - other.at);
  const ignored = columnsOf(layout)
    .filter(({ at }) => !used.some(([, column]) => column.at === at))
    .filter(({ heading, values }) => heading !== '' || values.length > 0);
  const kept = new Set(students.map(({ row }) => row));
  const skipped = [...layout.notes, ...layout.body.filter((row) => !kept.has(row))];
  const count = new Set(
    students.map(({ person }, at) =>
      Object.keys(person).join() === 'name' ? at : JSON.stringify(person),
    ),
  ).size;
  const first = Object.values(students[0]?.person ?? {}).map(printable);
  return [
    `Read ${counted(count, 'student')} from ${layout.file}${layout.head === null ? ', which has no headings' : ''}.`,
    ...detail(
      'Columns',
      used.map(([field, column]) => `${field} = ${columnName(column)}`),
    ),
    ...detail('Ignored columns', isExport ? [] : ignored.map(columnName)),
    ...detail('Skipped lines', skipped.sort((one, other) => one.line - other.line).map(rowName)),
    `  First student: ${first.join(' | ')}`,
    ...(layout.head === null ? doubtAbout(students[0]?.row, used[0]?.[0]) : []),
  ];
}

/** A first row of capitalized words can have headings in an unknown language. */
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
