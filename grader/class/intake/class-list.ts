/**
 * Reads lists of people as course platforms export them: class lists, gradebooks and grading worksheets.
 *
 * Columns are found by their headings and by what they contain. Their order does not matter.
 */
import { isUtf8 } from 'node:buffer';
import papa from 'papaparse';
import type { Person, PersonField } from '../../report/formats/person.ts';
import { ClassError } from '../class-error.ts';
import { defined } from './people.ts';
import { worksheetColumns } from './worksheet.ts';

/** A row of a list. */
export interface ListedPerson {
  readonly person: Person;
  /** The time of the submission, as it is written in the list. */
  readonly submitted: string | null;
}

type ListField = PersonField | 'first' | 'last' | 'role' | 'submitted';

const HEADINGS: readonly (readonly [field: ListField, heading: RegExp])[] = [
  ['email', /e-?mail/],
  ['group', /^(group|team)([ _]name)?$/],
  ['role', /^roles?$/],
  ['canvas', /^canvas_user_id$/],
  [
    'submitted',
    /time ?stamp|submi(ssion|tted).*(time|date)|^submitted$|last modified \(submission\)/,
  ],
  ['login', /log-?in|user_?name|user name|benutzername|^submission$|^account$/],
  ['student', /^sid$|^user_id$|sis user id|student.?(id|number)|id.?number|orgdefinedid|matrikel/],
  ['first', /first.?name|given.?name|vorname/],
  ['last', /last.?name|surname|family.?name|nachname/],
  ['name', /^student$|name/],
];

/** @param file - The path for error messages. */
export function readClassList(bytes: Buffer, file: string): readonly ListedPerson[] {
  const all = readTable(bytes, file);
  // Some exports have a title or settings above the headings.
  const width = Math.max(...all.map((row) => row.length));
  const worksheet = worksheetFields(all);
  const start =
    worksheet === null
      ? all.slice(0, ABOVE_MAX).findIndex((row) => row.length > width / 2 && row.some(isHeading))
      : 0;
  const rows = all.slice(start + 1);
  const fields = Array.from({ length: width }, (_, at) => {
    const cells = rows.map((row) => row[at]?.trim() ?? '').filter((cell) => cell !== '');
    const heading = all[start]?.[at];
    if (heading === undefined) return fieldByContent(cells);
    const isEmail = worksheet !== null && fieldByContent(cells) === 'email';
    return fieldByHeading(heading, cells) ?? (isEmail ? 'email' : worksheet?.get(at)) ?? null;
  });
  const people = rows
    .filter((row) => !STAFF.test(row[fields.indexOf('role')]?.trim() ?? ''))
    .map((row) => personOf(row, fields));
  // Canvas adds a row with the possible points, and a row for a test student.
  const real = people.filter(
    ({ person: { name = '', ...ids } }) =>
      !/^(points\spossible|student, test|test student)$/i.test(name) &&
      (name !== '' || Object.keys(ids).length > 0),
  );
  if (real.length > 0) return real;
  throw new ClassError(`${file} names nobody; it must have a row for each student`);
}

const ABOVE_MAX = 10;

/** Returns the fields of Moodle's grading worksheet by column, in any language; `null` for another table. */
function worksheetFields(
  table: readonly (readonly string[])[],
): ReadonlyMap<number, ListField> | null {
  const { identifier, submitted = null } = worksheetColumns(table) ?? {};
  if (identifier !== 0 || submitted === null) return null;
  const fields = new Map<number, ListField>([
    [0, 'moodle'],
    [submitted, 'submitted'],
  ]);
  // The names are in the second column. An anonymous worksheet has the status or the group there, which repeat.
  const seconds = table.slice(1).map((row) => row[1]);
  return new Set(seconds).size > 0.8 * seconds.length ? fields.set(1, 'name') : fields;
}

/** The roles that get no grade. Every unknown role counts as a student. */
const STAFF =
  /^(instructor|(non-editing )?teacher|ta|teaching assistant|reader|observer|designer)$/i;

function isHeading(cell: string): boolean {
  return !cell.includes('@') && fieldByHeading(cell, []) !== null;
}

/** Reads a table whose cells are separated by commas, semicolons or tabs. */
export function readTable(bytes: Buffer, file: string): readonly (readonly string[])[] {
  const text = decoded(bytes);
  if (text === null) {
    throw new ClassError(`${file} is not text in UTF-8; save it as "CSV UTF-8"`);
  }
  return papa.parse<string[]>(text.replace(/\r\n?/g, '\n'), { skipEmptyLines: 'greedy' }).data;
}

/** Decodes UTF-8, or UTF-16 with a byte order mark, which some spreadsheets write. */
function decoded(bytes: Buffer): string | null {
  const mark = bytes.subarray(0, 2).toString('hex');
  if (mark === 'fffe') return new TextDecoder('utf-16le').decode(bytes);
  if (mark === 'feff') return new TextDecoder('utf-16be').decode(bytes);
  return isUtf8(bytes) ? new TextDecoder().decode(bytes) : null;
}

function fieldByHeading(text: string, cells: readonly string[]): ListField | null {
  const heading = text.trim().toLowerCase();
  if (heading === 'id' || heading === 'identifier') {
    // Moodle writes `Participant 1234501`, in the language of the site.
    if (cells.every((cell) => /^\p{L}{5}[^\d@]*\d+$/u.test(cell))) return 'moodle';
    const field = heading === 'id' ? 'canvas' : fieldByContent(cells);
    return field === 'login' ? 'student' : field;
  }
  return HEADINGS.find(([, pattern]) => pattern.test(heading))?.[0] ?? null;
}

function fieldByContent(cells: readonly string[]): ListField | null {
  const all = (pattern: RegExp): boolean =>
    cells.every((cell) => cell === '' || pattern.test(cell));
  if (all(/^$/)) return null;
  if (all(/^[^\s@]+@[^\s@]+$/)) return 'email';
  if (all(/^\d{4}-\d\d-\d\d/)) return 'submitted';
  if (all(/^\d+$/)) return 'student';
  return all(/^\S+$/) ? 'login' : 'name';
}

function personOf(row: readonly string[], fields: readonly (ListField | null)[]): ListedPerson {
  const cell = (field: ListField): string | undefined => {
    const text = row[fields.indexOf(field)]?.trim().replace(/^#/, '');
    return text === '' || text === '-' ? undefined : text;
  };
  const [first, last] = [cell('first'), cell('last')];
  const name = first !== undefined && last !== undefined ? `${first} ${last}` : cell('name');
  const { login, email, student, canvas } = {
    login: cell('login'),
    email: cell('email'),
    student: cell('student'),
    canvas: cell('canvas')?.replace(/\.0$/, ''),
  };
  const moodle = cell('moodle')?.replace(/^\D+/, '');
  const group = cell('group');
  const person = defined({ name, login, email, student, canvas, moodle, group });
  return { person, submitted: cell('submitted') ?? null };
}
