/**
 * Finds the row of each student in the platform's file, and decides all cells. The result is a "line" for each student.
 * The import, the feedback and the report are written from the same lines, so they agree.
 */
import { repeatedIn } from '../intake/list-match.ts';
import { isOfUnknownGroup } from '../intake/partners.ts';
import { isSamePerson } from '../intake/people.ts';
import { shownName } from '../intake/unreadable.ts';
import type { ClassList, ListedRow } from '../lists/class-list.ts';
import { grouped, hasOtherNumber, matchRows } from '../lists/match-rows.ts';
import { type Account, isAbsent, type LabAccount } from './account.ts';
import {
  type BookCell,
  type BookColumn,
  type CellEntry,
  decideCell,
  type ExcessRule,
  isExempt,
} from './cell.ts';
import { type Doubt, regradeCommand } from './doubt.ts';
import type { Facts } from './facts.ts';
import type { GradedClass } from './grading.ts';
import { holdBackGroups } from './partners.ts';
import { areTwoPeople } from './students.ts';
import type { ShownRow } from './term-cells.ts';
import { incompleteGrading, mayLackStudents } from './upload-doubts.ts';

export interface BookLine {
  /** The student's name in messages. */
  readonly name: string;
  /** `undefined` if the student has no results. */
  readonly account: Account | undefined;
  /** `undefined` if the student has no row, or if there is no file to fill. */
  readonly row: ListedRow | undefined;
  /** A cell for each column. */
  readonly cells: readonly BookCell[];
  /** True for an upload whose row is in doubt. */
  readonly isHomeless?: boolean;
}

/** A platform's file to fill: an export of its gradebook, or Moodle's worksheet. */
export interface PlatformSheet<Column extends BookColumn = BookColumn> {
  readonly list: ClassList;
  readonly columns: readonly Column[];
  entryOf(row: ListedRow, column: Column): CellEntry;
}

export interface FillRules {
  readonly gradings: readonly GradedClass[];
  readonly excess: ExcessRule;
  /** The students of `--replace`. */
  readonly replaced: ReadonlySet<string>;
  /** True if the course file keeps a student's entry in a column. */
  isKept?(account: Account, column: BookColumn): boolean;
  /** Adds what the term knows to the entries of a column. */
  trace?(column: BookColumn, rows: readonly ShownRow[]): readonly CellEntry[];
  /** The labs in which the platform gives a grade to the student's whole group. */
  readonly sharedLabs?: readonly string[];
}

/** Returns the lines without a platform's file. By default, all cells count as empty. */
export function linesWithoutSheet(
  all: readonly Account[],
  columns: readonly BookColumn[],
  excess: ExcessRule,
  entryOf: (account: Account, column: BookColumn) => CellEntry = () => ({ text: '' }),
): readonly BookLine[] {
  return all.map((account) => ({
    name: account.id,
    account,
    row: undefined,
    cells: columns.map((column) =>
      decideCell(account, column, { entry: entryOf(account, column), excess }),
    ),
  }));
}

/** Returns a line for each student in the file, and one for each student whose row is in doubt. */
export function linesOf<Column extends BookColumn>(
  all: readonly Account[],
  sheet: PlatformSheet<Column>,
  { rules, facts }: { readonly rules: FillRules; readonly facts: Facts },
): readonly BookLine[] {
  const { gradings } = rules;
  const { file } = sheet.list.layout;
  const places = placeStudents(all, sheet.list);
  const placed = new Set(places.map(({ account }) => account));
  const labs = sheet.columns.flatMap((column) => column.labs);

  // An upload without a row holds back the rows without an upload for its lab, unless their ids show other people.
  const unplaced = all.filter((one) => !placed.has(one) && labs.some((lab) => hasUpload(one, lab)));
  const vacant = places.filter(({ account }) => labs.some((lab) => lacksUpload(account, lab)));
  const homeless = unplaced.filter((one) =>
    vacant.some((place) => labs.some((lab) => mayOwn(place, one, lab))),
  );
  const labsOfGroups = labs.filter((lab) => places.some((place) => hasGroupUpload(place, lab)));
  const gradingOf = (lab: string | undefined): GradedClass | undefined =>
    gradings.find((one) => one.labs.some((id) => id === lab));
  const doubtAboutRow = (place: RowPlace, lab: string): Doubt | undefined => {
    if (!lacksUpload(place.account, lab)) return undefined;
    const upload = homeless.find((one) => mayOwn(place, one, lab));
    if (upload !== undefined) return doubtAboutOwner(upload, lab, file);
    // The account has the doubts about a student whom the grading knows.
    const grading = gradingOf(lab);
    if (labOf(place.account, lab)?.work || grading === undefined) return undefined;
    if (mayLackStudents(grading)) return incompleteGrading(grading);
    if (!labsOfGroups.includes(lab)) return undefined;
    return {
      cause: 'These students have no upload, but some uploads seem to be from groups.',
      remedy: `Take Canvas's list of groups as the class list, and run ${regradeCommand(grading)}`,
    };
  };

  const columns = sheet.columns.map((column) => {
    const rows = places.map((place): ShownRow => {
      const { row, repeats, account } = place;
      const entry = {
        ...sheet.entryOf(row, column),
        text: joinEntries([row, ...repeats].map((one) => sheet.entryOf(one, column).text)),
        doubt: column.labs.map((lab) => doubtAboutRow(place, lab)).find(Boolean),
        isOneOfSeveral: sheet.columns.length > 1,
        isReplaced: account !== undefined && rules.replaced.has(account.id),
      };
      return { row, account, entry };
    });
    return decideColumn(column, rows, rules);
  });
  const lines = places.map(({ row, account }, at): BookLine => {
    return { name: nameOf(row), account, row, cells: columns.flatMap((cells) => cells[at] ?? []) };
  });
  facts.list(
    `Graded, but not in ${file}`,
    unplaced.filter((one) => !homeless.includes(one)).map(({ id }) => shownName(id)),
  );
  const waiting = homeless.map((account): BookLine => {
    const cells = sheet.columns.map((column): BookCell => {
      const lab = column.labs.find((id) => hasUpload(account, id));
      return lab === undefined
        ? { column, kind: 'kept', entry: '' }
        : { column, kind: 'doubt', doubt: doubtAboutOwner(account, lab, file) };
    });
    return { name: `the upload ${account.id}`, account, row: undefined, cells, isHomeless: true };
  });
  return [...waiting, ...lines];
}

function decideColumn(
  column: BookColumn,
  rows: readonly ShownRow[],
  { excess, isKept, trace, sharedLabs = [] }: FillRules,
): readonly BookCell[] {
  const traced = trace?.(column, rows);
  const members = rows.map(({ account, entry: shown }, at) => {
    const entry = {
      ...(traced?.[at] ?? shown),
      isKept: account !== undefined && isKept?.(account, column) === true,
    };
    return { account, cell: decideCell(account, column, { entry, excess }) };
  });
  return holdBackGroups(
    members,
    column.labs.filter((lab) => sharedLabs.includes(lab)),
  );
}

/** The doubt that an upload without a row causes, for itself and for those who may be its owners. */
function doubtAboutOwner(upload: Account, lab: string, file: string): Doubt {
  // A lab with only a correction has no work of its own.
  const work = labOf(upload, lab)?.work ?? upload.works[0];
  // The owners of an upload can be unknown until it is graded.
  if (work !== undefined && !('results' in work.submission)) return incompleteGrading(work.grading);
  const worksheet = work?.person.moodle
    ? "The grading worksheet has the numbers of Moodle's participants, so --worksheet <csv> finds each row that it has. "
    : '';
  return {
    cause: `An upload has no certain row in ${file}. It holds back the students who may be its owners.`,
    remedy: `${worksheet}Remove the upload if it is from nobody in the class, or add its owner's ids to the class list. Then run ${regradeCommand(work?.grading ?? { path: '<results>', labs: [lab] }, '--whole-class')}`,
  };
}

/** A student's first row. A student can have further rows, such as one for each section. */
interface RowPlace {
  readonly row: ListedRow;
  readonly repeats: readonly ListedRow[];
  /** Everybody whom the fields of the row point to. */
  readonly candidates: readonly Account[];
  /** `undefined` unless the row and the student certainly belong together. */
  readonly account: Account | undefined;
}

function labOf(account: Account | undefined, lab: string): LabAccount | undefined {
  return account?.labs.find(({ id }) => id === lab);
}

function hasUpload(account: Account, lab: string): boolean {
  return !isAbsent(account.labs.filter(({ id }) => id === lab));
}

/** True if a lab adds 0 because nothing was handed in, and no correction has settled that. */
function lacksUpload(account: Account | undefined, id: string): boolean {
  const lab = labOf(account, id);
  return lab === undefined || (!lab.isSettled && lab.steps.some(({ kind }) => kind === 'missing'));
}

/** True if the upload of a row for a lab has the student's id, but the name of a group. */
function hasGroupUpload({ row, account }: RowPlace, lab: string): boolean {
  const person = labOf(account, lab)?.work?.person;
  return person !== undefined && isOfUnknownGroup({ people: [row.person], exported: [person] });
}

/** True if a row lacks an upload for a lab, and no id shows that this one is from somebody else. */
function mayOwn(place: RowPlace, upload: Account, lab: string): boolean {
  if (!hasUpload(upload, lab) || !lacksUpload(place.account, lab)) return false;
  if (place.candidates.includes(upload)) return true;
  const { person } = place.row;
  // Here both participant numbers are those of one assignment. An export has none, but the grading can know the student's.
  const number = person.moodle ?? labOf(place.account, lab)?.work?.person.moodle;
  const { moodle = number } = labOf(upload, lab)?.work?.person ?? upload.person;
  return (number ?? moodle) === moodle && !areTwoPeople(upload, { id: '', person });
}

function placeStudents(all: readonly Account[], { students }: ClassList): readonly RowPlace[] {
  // Rows with the same name and a shared id are repeats. They take no part in the matching.
  const firsts = repeatedIn(students.map(({ person }) => person));
  const repeatsOf = grouped(students, ({ person }) => [firsts.get(person)]);
  const rows = students.filter(({ person }) => !firsts.has(person));
  const found = matchRows(
    rows.map(({ person }) => ({ id: '', person })),
    all,
  );
  const matches = rows.map((row, at) => {
    const { students: candidates = [], isByName = false } = found[at] ?? {};
    const listed = { id: '', person: row.person };
    const [only, other] = candidates;
    const isCertain =
      only !== undefined &&
      other === undefined &&
      !hasOtherNumber(only, listed) &&
      !(isByName && areTwoPeople(only, listed));
    return { row, candidates, account: isCertain ? only : undefined };
  });
  const matchesOf = grouped(matches, ({ account }) => (account === undefined ? [] : [account]));
  return matches.flatMap((match) => {
    const [first = match, ...others] = match.account ? matchesOf(match.account) : [];
    // Several rows can still match one student. They are repeats only if their ids show that they are one person.
    if (others.some(({ row }) => !isSamePerson(row.person, first.row.person)))
      return { ...match, repeats: [], account: undefined };
    const repeats = [...repeatsOf(match.row.person), ...others.map(({ row }) => row)];
    return first === match ? { ...match, repeats } : [];
  });
}

/** Returns the entry of a student with several rows. An exemption counts first. Two other entries equal no grade. */
function joinEntries(entries: readonly string[]): string {
  return entries.find(isExempt) ?? [...new Set(entries.filter(Boolean))].join(' and ');
}

function nameOf({ person, row }: ListedRow): string {
  const { name, login, email, student } = person;
  const id = login ?? email ?? student;
  if (name !== undefined && id !== undefined) return `${name} (${id})`;
  return name ?? id ?? `line ${row.line}`;
}
