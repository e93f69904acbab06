/**
 * Reads a list of corrections. Each row has a student, a lab, the points to add or to set, and a reason.
 *
 * The column of the number says what it does: `add` or `set`. In a column `points`, its sign says that, as in `+5` and
 * `=80`, but a spreadsheet removes both signs.
 */
import { ClassError } from '../class-error.ts';
import { peopleIn } from './class-list.ts';
import { columnsOf } from './columns.ts';
import { folded, meaningOf } from './headings.ts';
import { type ListLayout, layoutOf } from './layout.ts';
import type { NamedPerson } from './match-rows.ts';
import { type DecimalMark, decimalMarkOf, numbersIn } from './numbers.ts';
import { type CsvTable, inQuotes } from './table.ts';

export interface Correction extends NamedPerson {
  readonly lab: string;
  readonly points: number;
  /** True if the row sets the points of the lab. */
  readonly isTotal: boolean;
  /** True for a number in the column `points` without `+`, `-` or `=`. */
  readonly isBare: boolean;
  readonly reason: string;
  /** The file and the line. */
  readonly source: string;
}

const HEADINGS = {
  lab: ['lab', 'assignment', 'aufgabe'],
  add: ['add'],
  set: ['set'],
  points: ['points', 'correction', 'adjustment', 'punkte'],
  reason: ['reason', 'comment', 'grund', 'begrundung'],
} as const;

const NUMBER_COLUMNS = ['add', 'set', 'points'] as const;

/** A column of numbers. */
interface NumberColumn {
  readonly kind: (typeof NUMBER_COLUMNS)[number];
  readonly at: number;
}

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
  const labAt = columnAt('lab', layout) ?? refuseHeadings('lab', layout);
  const numbers = NUMBER_COLUMNS.flatMap((kind): NumberColumn[] => {
    const at = columnAt(kind, layout);
    return at === undefined ? [] : [{ kind, at }];
  });
  if (numbers.length === 0) refuseHeadings('add', layout);
  const reasonAt = columnAt('reason', layout) ?? refuseHeadings('reason', layout);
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
  const { students, fields } = peopleIn(layout);
  // A column such as `Student` can mix logins, numbers and names.
  const isMixed = [...fields].every(
    ([field, { heading }]) => field === 'submitted' || meaningOf(heading)?.kind === 'id',
  );
  const mark = decimalMarkOf(
    layout.body.flatMap(({ cells }) =>
      numbers.map(({ at }) => cells[at]?.replace(EQUALS, '') ?? ''),
    ),
  );
  const people = new Map(students.map(({ row, person }) => [row.line, person]));
  return layout.body.map(({ line, cells }) => {
    const source = `${table.file}, line ${line}`;
    const refuse = (problem: string): never => {
      throw new ClassError(`${source}: ${problem}`);
    };
    const person = people.get(line) ?? refuse('no student is named; write a login under "student"');
    const { [labAt]: name = '', [reasonAt]: reason = '' } = cells;
    const lab =
      labs.find((id) => folded(id) === folded(name).replace(/^lab/, '')) ??
      refuse(`${inQuotes(name)} is not one of the labs ${labs.join(', ')}`);
    const amount = readAmount(cells, numbers, { mark, refuse });
    if (reason === '') refuse('the reason is missing; add one that the student may read');
    // If the row has only a text from a mixed column, its kind is unknown. So it goes into `id`, which can match any
    // field.
    const [first = '', second] = Object.values(person);
    const isKindUnknown = isMixed && !second;
    const student = { id: person.login ?? first, person: isKindUnknown ? {} : person };
    return { ...student, lab, ...amount, reason: reason.replace(/\s+/g, ' '), source };
  });
}

function readAmount(
  cells: readonly string[],
  columns: readonly NumberColumn[],
  {
    mark,
    refuse,
  }: { readonly mark: DecimalMark | null; readonly refuse: (problem: string) => never },
): Pick<Correction, 'points' | 'isTotal' | 'isBare'> {
  const [column, second] = columns.filter(({ at }) => (cells[at] ?? '') !== '');
  const kinds = columns.map(({ kind }) => `"${kind}"`).join(' or ');
  if (column === undefined) return refuse(`the points are missing; write a number under ${kinds}`);
  if (second !== undefined)
    refuse(`both "${column.kind}" and "${second.kind}" have a number; give each a row of its own`);
  const { kind, at } = column;
  const text = cells[at] ?? '';
  const [value, other] = numbersIn(text.replace(EQUALS, ''), mark);
  const examples = { add: '5 or -2.5', set: '80', points: '+5, -2.5 or =80' }[kind];
  const points = value ?? refuse(`${inQuotes(text)} is not a number; write it like ${examples}`);
  if (kind === 'add' && EQUALS.test(text))
    refuse(`${inQuotes(text)} is under "add"; move it to the column "set", or leave out the =`);
  const isTotal = kind === 'set' || EQUALS.test(text);
  if (isTotal && points < 0) {
    const advice = kind === 'set' ? 'move it to the column "add"' : 'leave out the =';
    refuse(`${inQuotes(text)} sets points below 0; ${advice}`);
  }
  if (other !== undefined)
    refuse(`${inQuotes(text)} can mean ${points} or ${other}; write at most two decimals`);
  return { points, isTotal, isBare: kind === 'points' && UNSIGNED.test(text.normalize('NFKC')) };
}

/** Returns the number of a column. Its headings are tried in order, and the first that the list has must be unique. */
function columnAt(name: keyof typeof HEADINGS, layout: ListLayout): number | undefined {
  const [column, other] =
    HEADINGS[name]
      .map((word) => columnsOf(layout).filter(({ heading }) => folded(heading) === word))
      .find(({ length }) => length > 0) ?? [];
  return other === undefined ? column?.at : refuseHeadings(name, layout);
}

function refuseHeadings(name: string, { file }: ListLayout): never {
  throw new ClassError(
    `${file} needs one column "${name}"; begin the list with the line student,lab,add,set,reason`,
  );
}
