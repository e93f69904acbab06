/** Finds the row of each student in a platform's gradebook. A student in doubt gets no row. */
import { isSamePerson, namesakesOf } from '../intake/people.ts';
import { PeopleIndex } from '../intake/people-index.ts';
import { printable } from '../intake/unreadable.ts';
import type { ClassList, ListedRow } from '../lists/class-list.ts';
import { grouped, hasOtherNumber, matchRows } from '../lists/match-rows.ts';
import { type Account, isAbsent } from './account.ts';

export interface RowPlacement {
  readonly students: ReadonlyMap<ListedRow, Account>;
  /** The students who have a row, but share no id with it. */
  readonly byName: readonly Account[];
  readonly unplaced: readonly Account[];
  /** The rows that may belong to an unplaced student. */
  readonly doubtful: ReadonlySet<ListedRow>;
  /** A line for each row that contradicts the results. */
  readonly warnings: readonly string[];
}

export function placeStudents(all: readonly Account[], list: ClassList): RowPlacement {
  const rows = list.students;
  const found = matchRows(
    rows.map(({ person }) => ({ id: '', person })),
    all,
  );
  const matches = rows.map((row, at) => ({ row, students: [], isByName: false, ...found[at] }));
  const claims = grouped(matches, ({ students }) => (students.length === 1 ? students : []));
  const won = all.flatMap((student) => {
    // A student in two sections has two rows.
    const [first, ...others] = claims(student);
    const isCertain =
      first && others.every(({ row }) => isSamePerson(row.person, first.row.person));
    return isCertain ? { ...first, student } : [];
  });
  const placed = new Set(won.map(({ student }) => student));
  const unplaced = all.filter((student) => !placed.has(student));
  const index = new PeopleIndex(rows.map(({ person }) => person));
  const namesakes = new Set(
    unplaced
      .filter(({ labs }) => !isAbsent(labs))
      .flatMap(({ id, person: { name = id } }) => namesakesOf(name, index.near({ name }))),
  );
  const warnings = matches.flatMap(({ row, students }) => {
    const names = students.map(({ id }) => printable(id)).join(' and ');
    const place = `${list.layout.file}, line ${row.row.line}`;
    if (students.length > 1)
      return `${place} names more than one student, and gets no grade: ${names}.`;
    const differs = students.some((one) => hasOtherNumber(one, { id: '', person: row.person }));
    return differs
      ? `${place} has another student number than the results of ${names}; check it.`
      : [];
  });
  return {
    students: new Map(won.map(({ row, student }) => [row, student])),
    byName: won.filter(({ isByName }) => isByName).map(({ student }) => student),
    unplaced,
    doubtful: new Set(rows.filter(({ person }) => namesakes.has(person))),
    warnings,
  };
}
