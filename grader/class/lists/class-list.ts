/** Reads lists of people as course platforms export them: class lists, gradebooks and grading worksheets. */

import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { defined, ID_FIELDS } from '../intake/people.ts';
import { EMAIL, mostMatch, valueAt } from './cells.ts';
import { isHeadedAsClock, withClock } from './clock-column.ts';
import {
  type ColumnChoice,
  columnName,
  columnsOf,
  type FieldColumns,
  fieldsOf,
  namedColumns,
} from './columns.ts';
import { folded, type ListField, meaningOf } from './headings.ts';
import { type ListLayout, layoutOf, reasonForNote } from './layout.ts';
import { meansNoGroup } from './moodle-words.ts';
import { type CsvTable, cellName, inQuotes, type TableRow } from './table.ts';
import { refuseUncalculated } from './uncalculated.ts';

/** A person on a list. */
export interface ListedPerson {
  readonly person: Person;
  /** The time of the submission, or `null`. */
  readonly submitted: string | null;
}

export interface ListedRow extends ListedPerson {
  readonly row: TableRow;
}

export interface ClassList {
  readonly layout: ListLayout;
  readonly fields: FieldColumns;
  /** All rows of the body, except staff, test students and rows that name nobody. */
  readonly students: readonly ListedRow[];
  /** All other rows, except the headings, in the order of the file. */
  readonly skipped: readonly SkippedRow[];
}

export interface SkippedRow {
  readonly row: TableRow;
  readonly reason: string;
  /** Set for a member of the staff. */
  readonly staff?: Person;
}

/**
 * Reads the people in a table: finds the headings, gives each field its column, and skips the rows that are no
 * students.
 *
 * @param choice - The columns that the user named with `--columns`.
 * @throws ClassError if the list names nobody, or can be read in several ways.
 */
export function classListOf(table: CsvTable, choice: ColumnChoice = new Map()): ClassList {
  const list = peopleIn(layoutOf(table, namedColumns(choice)), choice);
  if (list.students.length === 0) throw new ClassError(whyEmpty(list));
  return list;
}

/** Like {@link classListOf}, for a table whose headings have been found. The result can have no students. */
export function peopleIn(layout: ListLayout, choice: ColumnChoice = new Map()): ClassList {
  const fields = fieldsOf(layout, choice);
  checkUncalculated(layout, fields, choice);
  const rows = layout.body.map((row) => studentIn(row, fields));
  const students = rows.filter((one) => 'person' in one);
  const skipped = [
    ...layout.notes.map((row) => ({ row, reason: reasonForNote(row, layout.head) })),
    ...rows.filter((one) => 'reason' in one),
  ].sort((one, other) => one.row.line - other.row.line);
  const list = { layout, fields, students, skipped };
  checkFormulas(list);
  checkAddresses(list);
  checkIds(list);
  return list;
}

function whyEmpty({ layout }: ClassList): string {
  if (layout.body.length === 0)
    return `${layout.file} names nobody; it must have a row for each student`;
  const columns = columnsOf(layout).map(columnName).join(', ');
  return `${layout.file} names no student by a name, login, email address or id in ${columns}; name the column, such as --columns name=1`;
}

/** The roles that get no grade. Every unknown role counts as a student. */
const STAFF =
  /^(instructor|(non-editing |editing)?teacher|h?ta|teaching assistant|reader|grader|observer|designer|manager|tutor(\/in)?|trainer\/in.*|dozent(\/?in)?|kurs(administrator|tutor).*|enseignant.*|profess?or.*|docente?.*)$/i;

/** The names of the student that Canvas adds for its student view. */
const TEST_STUDENT =
  /^(student,? test|test,? ?student|(estudiante|alumno) de prueba|de prueba, estudiante|étudiant test|test, étudiant)$/i;

/** Reads the student in a row, or says why the row is skipped. */
function studentIn(row: TableRow, fields: FieldColumns): ListedRow | SkippedRow {
  const cell = (field: ListField): string | undefined =>
    valueAt(row, fields.get(field)?.at ?? -1) || undefined;
  // A particle is the `van der` of `van der Berg`. The last name may include it already.
  const particle = cell('last')?.startsWith(`${cell('particle')} `) ? undefined : cell('particle');
  const joinedName =
    [cell('first'), particle, cell('last'), cell('last2')].filter(Boolean).join(' ') || undefined;
  const ids = defined({
    name: cell('name') ?? joinedName,
    login: cell('login'),
    email: cell('email'),
    student: plainId(cell('student')),
    // A spreadsheet can have saved `4101` as `4101.00`.
    canvas: cell('canvas')?.replace(/[.,]00?$/, ''),
    // `Participant 1234501` becomes `1234501`.
    moodle: cell('moodle')?.replace(/^\D+/, ''),
  });
  // Canvas's test student has 40 hex digits as its login, and Blackboard's ends with `_previewuser`.
  const isTest =
    TEST_STUDENT.test(ids.name ?? '') || /^[\da-f]{40}$|_previewuser$/.test(ids.login ?? '');
  // A person can have several roles, as in `Teacher, Student`.
  const isStaff = (cell('role') ?? '').split(/, ?/).every((role) => STAFF.test(role));
  if (isTest) return { row, reason: 'test student' };
  if (isStaff) return { row, reason: 'staff', staff: ids };
  if (Object.keys(ids).length === 0) return { row, reason: 'no name or id' };
  const group = meansNoGroup(cell('group') ?? '') ? undefined : cell('group');
  return {
    row,
    person: defined({ ...ids, group }),
    submitted: withClock(cell('submitted'), cell('clock')) || null,
  };
}

/**
 * Undoes a spreadsheet's formatting of an id as a number: `1,234,567` and `1234567.00` become `1234567`. Dots and
 * spaces between thousands stay, because real ids have them.
 */
function plainId(id: string | undefined): string | undefined {
  if (id !== undefined && /^\d{1,3}(,\d{3})+$/.test(id)) return id.replace(/\D/g, '');
  return id?.replace(/(?<=^\d+)[.,]00?$/, '');
}

/** Refuses formulas without a result in the columns that are read, or that would be read if they had values. */
function checkUncalculated(layout: ListLayout, fields: FieldColumns, choice: ColumnChoice): void {
  const { file, head, body, notes } = layout;
  // Without headings, any row may be the one that has them.
  refuseUncalculated(file, head === null ? [...notes, ...body] : [head]);
  // An empty formula can be the reason why a column got no field. So a column with a known heading counts too, unless
  // its field is settled: the user has named a column for it, or it is not needed.
  const settled = new Set<string>(['other', ...choice.keys()]);
  if (fields.has('first') && fields.has('last')) settled.add('name');
  if (choice.has('student')) settled.add('id');
  const wanted = columnsOf(layout).filter((column) => {
    const meaning = meaningOf(column.heading);
    if (meaning !== null) return !settled.has(meaning.kind);
    return isHeadedAsClock(column) && !settled.has('clock');
  });
  const read = new Set([...fields.values(), ...wanted].map(({ at }) => at));
  refuseUncalculated(file, body, (at) => read.has(at));
}

/** A failed formula, such as `#REF!` or `#NAME?`. A lookup that finds nothing gives `#N/A`, which counts as empty. */
const FORMULA_ERROR = /^(#[¡¿]?[\p{Lu}/0]{3,}[!?]|Err:5\d\d)$/u;

/** Refuses failed formulas in the columns that are read. All students in the group `#REF!` would share their points. */
function checkFormulas({ layout, fields, students }: ClassList): void {
  for (const [field, { at }] of fields) {
    const { row } = students.find((one) => FORMULA_ERROR.test(one.row.cells[at] ?? '')) ?? {};
    if (row === undefined) continue;
    throw new ClassError(
      `${cellName(layout.file, row, at)}: ${inQuotes(row.cells[at] ?? '')} is the error of a formula; correct it, or add --columns ${field}=none`,
    );
  }
}

/** Refuses a column of addresses that has none: the cells are not under their headings. */
function checkAddresses({ layout, fields, students }: ClassList): void {
  const column = fields.get('email');
  const wrong = students.find(({ person: { email } }) => email !== undefined && !EMAIL.test(email));
  if (column === undefined || wrong === undefined || mostMatch(column.values, /@/)) return;
  throw new ClassError(
    `${cellName(layout.file, wrong.row, column.at)}: ${inQuotes(wrong.person.email ?? '')} is not an email address; correct the headings, or add --columns email=none`,
  );
}

/** A long number as a spreadsheet rounds it, such as `1.23E+11`. */
const ROUNDED_NUMBER = /^\d[.,]\d+E\+\d+$/i;

/** Refuses ids that would make two people one. */
function checkIds({ layout, fields, students }: ClassList): void {
  // Two rows have the same name if they have the same letters, in any order.
  const letters = ({ person }: ListedRow): string => [...folded(person.name ?? '')].sort().join('');
  for (const field of ID_FIELDS) {
    const owners = new Map<string, ListedRow>();
    for (const student of students) {
      const id = student.person[field];
      if (id === undefined) continue;
      const owner = owners.get(id.toLowerCase()) ?? student;
      owners.set(id.toLowerCase(), owner);
      const refuse = (problem: string): never => {
        const cell = cellName(layout.file, student.row, fields.get(field)?.at ?? 0);
        throw new ClassError(`${cell}: ${inQuotes(id)} ${problem}, or add --columns ${field}=none`);
      };
      if (ROUNDED_NUMBER.test(id))
        refuse('is an id that a spreadsheet has rounded; export the list again');
      const haveNames = letters(owner) !== '' && letters(student) !== '';
      if (haveNames && letters(owner) !== letters(student)) {
        refuse(`also belongs to the student in line ${owner.row.line}; correct one of them`);
      }
    }
  }
}
