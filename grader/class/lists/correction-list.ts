/** Reads a list of corrections. Each row has a student, a lab, the points to add or to set, and a reason. */
import { ClassError } from '../class-error.ts';
import { classListOf } from './class-list.ts';
import { columnsOf } from './columns.ts';
import { folded, meaningOf } from './headings.ts';
import { type ListLayout, layoutOf } from './layout.ts';
import type { NamedPerson } from './match-rows.ts';
import { decimalMarkOf, numbersIn } from './numbers.ts';
import { type CsvTable, inQuotes } from './table.ts';

export interface Correction extends NamedPerson {
  readonly lab: string;
  readonly points: number;
  /** True for `=80`, which sets the points of the lab. */
  readonly isTotal: boolean;
  /** True for `80`, without `+`, `-` or `=`. A spreadsheet saves both `+80` and `=80` like that. */
  readonly isBare: boolean;
  readonly reason: string;
  /** The file and the line. */
  readonly source: string;
}

const HEADINGS = {
  lab: ['lab', 'assignment', 'aufgabe'],
  points: ['points', 'correction', 'adjustment', 'punkte'],
  reason: ['reason', 'comment', 'grund', 'begrundung'],
} as const;

/** The start of `=80`. A spreadsheet needs `'` before it, and can keep that. */
const EQUALS = /^'?[=＝]\s*/;

/** The start of a number without a sign. */
const UNSIGNED = /^'?[\d.,]/;

/** The id of a lab, separators, and a digit, as in `2A; 5`. */
const LAB_AND_NUMBER = /\d[A-Z]\W+\d/i;

/**
 * Returns a correction for each row below the headings.
 *
 * @param labs - The labs that a row can name.
 * @throws ClassError if a heading is missing, or a row is not a correction.
 */
export function readCorrections(table: CsvTable, labs: readonly string[]): readonly Correction[] {
  const layout = layoutOf(table, Object.values(HEADINGS).flat());
  const [labAt, pointsAt] = [columnAt('lab', layout), columnAt('points', layout)];
  const reasonAt = columnAt('reason', layout);
  // A row with another separator, such as `ada; 2A; 5; typo` below headings with commas, is one cell. It would be
  // skipped as a footer. A lab with a number after it gives it away.
  const unsplit = layout.notes.find(
    ({ line, cells }) => line > (layout.head?.line ?? 0) && LAB_AND_NUMBER.test(cells.join()),
  );
  if (unsplit !== undefined)
    throw new ClassError(
      `${table.file}, line ${unsplit.line}: separate the cells like the headings`,
    );
  if (layout.body.length === 0) return [];
  const { students, fields } = classListOf(table);
  // A column such as `Student` can mix logins, numbers and names.
  const isMixed = [...fields].every(
    ([field, { heading }]) => field === 'submitted' || meaningOf(heading)?.kind === 'id',
  );
  const mark = decimalMarkOf(
    layout.body.map(({ cells }) => cells[pointsAt]?.replace(EQUALS, '') ?? ''),
  );
  const people = new Map(students.map(({ row, person }) => [row.line, person]));
  return layout.body.map(({ line, cells }) => {
    const source = `${table.file}, line ${line}`;
    const refuse = (problem: string): never => {
      throw new ClassError(`${source}: ${problem}`);
    };
    const person = people.get(line) ?? refuse('no student is named; add a login');
    const { [labAt]: name = '', [pointsAt]: number = '', [reasonAt]: reason = '' } = cells;
    const lab =
      labs.find((id) => folded(id) === folded(name).replace(/^lab/, '')) ??
      refuse(`${inQuotes(name)} is not one of the labs ${labs.join(', ')}`);
    const [value, other] = numbersIn(number.replace(EQUALS, ''), mark);
    const points =
      value ?? refuse(`${inQuotes(number)} is not a number; write it like 5, -2.5 or =80`);
    const isTotal = EQUALS.test(number);
    if (isTotal && points < 0) refuse(`${inQuotes(number)} sets points below 0; leave out the =`);
    if (other !== undefined)
      refuse(`${inQuotes(number)} can mean ${points} or ${other}; write at most two decimals`);
    if (reason === '') refuse('the reason is missing; add one that the student may read');
    // If the row has only a text from a mixed column, its kind is unknown. So it goes into `id`, which can match any
    // field.
    const [first = '', second] = Object.values(person);
    const isKindUnknown = isMixed && !second;
    const student = { id: person.login ?? first, person: isKindUnknown ? {} : person };
    const amount = { points, isTotal, isBare: UNSIGNED.test(number.normalize('NFKC')) };
    return { ...student, lab, ...amount, reason: reason.replace(/\s+/g, ' '), source };
  });
}

/** Returns the number of a column. Its headings are tried in order, and the first that the list has must be unique. */
function columnAt(name: keyof typeof HEADINGS, layout: ListLayout): number {
  const [column, other] =
    HEADINGS[name]
      .map((word) => columnsOf(layout).filter(({ heading }) => folded(heading) === word))
      .find(({ length }) => length > 0) ?? [];
  if (column !== undefined && other === undefined) return column.at;
  throw new ClassError(
    `${layout.file} needs one column "${name}"; begin the list with the line student,lab,points,reason`,
  );
}
