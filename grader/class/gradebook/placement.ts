/**
 * Finds the row of each student in the export of a platform's gradebook. A student whose row is in doubt gets none, and
 * the instructor enters that grade by hand.
 *
 * A student can have several rows, such as one for each section. The first one gets the grade, and the others are its
 * "repeats".
 */
import { repeatedIn } from '../intake/list-match.ts';
import { isSamePerson, namesakesOf } from '../intake/people.ts';
import { PeopleIndex } from '../intake/people-index.ts';
import { printable } from '../intake/unreadable.ts';
import type { ClassList, ListedRow } from '../lists/class-list.ts';
import { grouped, hasOtherNumber, matchRows } from '../lists/match-rows.ts';
import { inQuotes } from '../lists/table.ts';
import { type Account, isAbsent } from './account.ts';
import { isExempt, markAt } from './marks.ts';
import type { Remarks } from './remarks.ts';

export interface RowPlacement {
  readonly students: ReadonlyMap<ListedRow, Account>;
  /** The students without a certain row. */
  readonly unplaced: readonly Account[];
  /** The rows with the name of an unplaced student who has handed something in. */
  readonly doubtful: ReadonlySet<ListedRow>;
  /** Returns the repeats of a student's first row. */
  readonly repeats: (row: ListedRow) => readonly ListedRow[];
  /** All rows except the repeats. */
  readonly rows: readonly ListedRow[];
}

export function placeStudents(
  all: readonly Account[],
  list: ClassList,
  remarks: Remarks,
): RowPlacement {
  // Rows with the same name and a shared id are repeats. They take no part in the matching.
  // `firsts` maps the person of each repeat to that of the first row.
  const firsts = repeatedIn(list.students.map(({ person }) => person));
  const repeats = grouped(list.students, ({ person }) => [firsts.get(person)]);
  const rows = list.students.filter(({ person }) => !firsts.has(person));
  const found = matchRows(
    rows.map(({ person }) => ({ id: '', person })),
    all,
  );
  const matches = rows.map((row, at) => ({ row, students: [], isByName: false, ...found[at] }));
  const matchesOf = grouped(matches, ({ students }) => (students.length === 1 ? students : []));
  // Several rows can still match one student. The student is placed only if their ids show that they are one person.
  const certain = all.flatMap((student) => {
    const [first, ...others] = matchesOf(student);
    const isCertain =
      first && others.every(({ row }) => isSamePerson(row.person, first.row.person));
    return isCertain ? { ...first, student, others: others.map(({ row }) => row) } : [];
  });

  // The students without a row, and the people in the export who have their names.
  const placed = new Set(certain.map(({ student }) => student));
  const unplaced = all.filter((student) => !placed.has(student));
  const index = new PeopleIndex(rows.map(({ person }) => person));
  const namesakes = new Set(
    unplaced
      .filter(({ labs }) => !isAbsent(labs))
      .flatMap(({ id, person: { name = id } }) => namesakesOf(name, index.near({ name }))),
  );

  for (const { row, students } of matches) {
    const { file } = list.layout;
    const item = [`${row.row.line} (${students.map(({ id }) => printable(id)).join(' and ')})`];
    if (students.length > 1)
      remarks.warn(`lines of ${file} that name more than one student, and get no grade`, item);
    else if (students.some((one) => hasOtherNumber(one, { id: '', person: row.person })))
      remarks.warn(`lines of ${file} that have another student number than the results`, item);
  }
  const byName = certain
    .filter(({ isByName }) => isByName)
    .map(({ student }) => printable(student.id));
  remarks.warn(`these students match a row of ${list.layout.file} by name only`, byName);

  // The further rows that have matched a placed student are repeats too.
  const furtherRowsOf = new Map(certain.map((one) => [one.row, one.others]));
  const further = new Set([...furtherRowsOf.values()].flat());
  return {
    students: new Map(certain.map(({ row, student }) => [row, student])),
    unplaced,
    doubtful: new Set(rows.filter(({ person }) => namesakes.has(person))),
    repeats: (row) => [...repeats(row.person), ...(furtherRowsOf.get(row) ?? [])],
    rows: rows.filter((row) => !further.has(row)),
  };
}

/** Returns the entry that a student has in a column. Of the entries in several rows, an exemption counts first. */
export function entryOf(rows: readonly ListedRow[], column: number, remarks: Remarks): string {
  const marks = rows.map(({ row }) => markAt(row, column));
  if (new Set(marks).size > 1) {
    const { name, login } = rows[0]?.person ?? {};
    const cells = rows.map(({ row }, at) => `${inQuotes(marks[at] ?? '')} in line ${row.line}`);
    remarks.warn(
      'these students have several rows with different entries. An exemption in one of them stays',
      [`${printable(name ?? login ?? '')} (${cells.join(' and ')})`],
    );
  }
  return marks.find(isExempt) ?? marks.find(Boolean) ?? '';
}
