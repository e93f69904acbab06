/** Finds the row of each graded student in a platform's gradebook. A student in doubt gets no row. */
import type { Person } from '../formats/person.ts';
import { findPerson, isSamePerson, namesakesOf } from '../intake/people.ts';
import type { ListedRow } from '../lists/class-list.ts';
import type { KeptStudent } from './late.ts';

export interface RowPlacement {
  readonly students: ReadonlyMap<ListedRow, KeptStudent>;
  /** The students who have a row, but share no id with it. */
  readonly byName: readonly KeptStudent[];
  readonly unplaced: readonly KeptStudent[];
  /** The rows that may belong to an unplaced student. */
  readonly doubtful: ReadonlySet<ListedRow>;
}

export function placeStudents(
  all: readonly KeptStudent[],
  rows: readonly ListedRow[],
): RowPlacement {
  const people = rows.map(({ person }) => person);
  const rowOf = new Map(rows.map((row) => [row.person, row]));
  const claims = all.flatMap((student) => {
    const sure = people.find((one) => hasSameId(student, one));
    const found = sure ?? findPerson(student.id, student.person, people);
    const row = found === undefined ? undefined : rowOf.get(found);
    if (row === undefined || (sure === undefined && contradicts(student.person, row.person)))
      return [];
    return { student, row, isSure: sure !== undefined };
  });
  const won = claims.filter(
    (claim) =>
      !claims.some(
        (one) => one !== claim && one.row === claim.row && (one.isSure || !claim.isSure),
      ),
  );
  const placed = new Set(won.map(({ student }) => student));
  const unplaced = all.filter((student) => !placed.has(student));
  const namesakes = unplaced
    .filter(({ labs }) => labs.some(({ isMissing }) => !isMissing))
    .flatMap(({ id, person }) => namesakesOf(person.name ?? id, people));
  return {
    students: new Map(won.map(({ row, student }) => [row, student])),
    byName: won.filter(({ isSure }) => !isSure).map(({ student }) => student),
    unplaced,
    doubtful: new Set(namesakes.flatMap((person) => rowOf.get(person) ?? [])),
  };
}

/** If nothing is known about a student, the name of the submission can be any id. */
function hasSameId({ id, person }: KeptStudent, listed: Person): boolean {
  if (Object.keys(person).length > 0) return isSamePerson(person, listed);
  return [listed.login, listed.email, listed.student].some(
    (one) => one?.toLowerCase() === id.toLowerCase(),
  );
}

/** True if two records have different student numbers. Logins and addresses can differ between platforms. */
function contradicts({ student: one }: Person, { student: other }: Person): boolean {
  // Spreadsheets drop leading zeros.
  return (
    one !== undefined && other !== undefined && one.replace(/^0+/, '') !== other.replace(/^0+/, '')
  );
}
