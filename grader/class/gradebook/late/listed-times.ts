/**
 * Finds the gradings that the lists of `--submitted` and `--worksheet` are about, and adds them to the term's lists.
 *
 * The order of the lists decides nothing. A list belongs to the gradings that its participant numbers, the name of its
 * assignment or the name of its file point to. If it has none of these, it must be the only choice.
 */
import { basename } from 'node:path';
import { ClassError } from '../../class-error.ts';
import type { Person } from '../../formats/person.ts';
import { foreignNumbers } from '../../intake/moodle-groups.ts';
import { folded } from '../../lists/headings.ts';
import { grouped } from '../../lists/match-rows.ts';
import { inQuotes } from '../../lists/table.ts';
import type { TimeList, TimeRow } from '../../lists/time-list.ts';
import type { StoredList } from '../../term-file/format.ts';
import { describeStored, isSameList, storedListOf, withLists } from '../../term-file/lists.ts';
import { hasClock } from '../../times.ts';
import type { Facts } from '../facts.ts';
import type { GradedClass } from '../grading.ts';
import { namesAnyLab, namesLab, type WantedColumn } from '../targets.ts';
import type { TermList } from '../term-lists.ts';
import { type DueDates, readOwnDue } from './due-dates.ts';
import { MINUTE_MS } from './late-policy.ts';
import { worksheetTime } from './platform-due.ts';

export interface ListContext {
  readonly gradings: readonly GradedClass[];
  /** The labs that the command returns. */
  readonly selected: readonly string[];
  /** The labs of `--lab`. Canvas's report covers them even if it has no row about them. */
  readonly named: readonly string[];
  readonly dates: DueDates;
  /** The columns of the course. An assignment can have the name of one. */
  readonly columns: readonly WantedColumn[];
  readonly facts: Facts;
}

/**
 * Returns the term's lists, with the given ones among them.
 *
 * @throws ClassError if a given list can belong to several labs.
 */
export function termListsOf(
  lists: { readonly given: readonly TimeList[]; readonly stored: readonly StoredList[] },
  context: ListContext,
): readonly TermList[] {
  const numbered = withOwnNumbers(context);
  const parts = assignParts(lists.given.flatMap(splitByAssignment), { ...context, numbered });
  const given = [...parts, ...emptyParts(lists.given, parts, context)]
    .filter(({ gradings }) => gradings.length > 0)
    .map(({ list, rows, gradings }) => {
      const labs = [...new Set(gradings.flatMap((one) => one.labs))];
      const time = worksheetTime(rows, context.dates.get(labs[0] ?? ''));
      return { list, gradings, stored: storedListOf(list, { rows, labs, time }) };
    });
  const all = withLists(
    lists.stored,
    given.map(({ stored }) => stored),
  );
  return all.map((stored): TermList => {
    const source = given.find((one) => isSameList(one.stored, stored));
    if (source !== undefined)
      return { stored, name: source.list.file, isGiven: true, gradings: source.gradings };
    const name = describeStored(stored);
    const people = stored.rows.map(({ person }) => person);
    const gradings = context.gradings.filter(
      (one) =>
        one.labs.some((lab) => stored.labs.includes(lab)) &&
        (stored.kind !== 'worksheet' || !numbered.includes(one) || isWorksheetOf(one, people)),
    );
    for (const { path } of stored.rows.length > 0 ? gradings : [])
      context.facts.list(`Times of ${path}`, [name]);
    return { stored, name, isGiven: false, gradings };
  });
}

/** Returns a part without rows for each named lab that a report of late work lacks: nobody is late there. */
function emptyParts(
  lists: readonly TimeList[],
  parts: readonly AssignedPart[],
  { gradings, named }: ListContext,
): readonly AssignedPart[] {
  const list = lists.findLast(({ kind }) => kind === 'report');
  const lacking = gradings.filter(
    (one) =>
      one.labs.some((lab) => named.includes(lab)) &&
      parts.every((part) => !part.gradings.includes(one)),
  );
  return list
    ? lacking.map((one) => ({ list, assignment: undefined, rows: [], gradings: [one] }))
    : [];
}

/** True if a worksheet with these people is that of a grading's assignment. Each has its own participant numbers. */
export function isWorksheetOf({ submissions }: GradedClass, listed: readonly Person[]): boolean {
  const people = submissions.flatMap((one) => one.people);
  const foreign = foreignNumbers(people, listed);
  const numbers = new Set(listed.flatMap(({ moodle }) => moodle ?? []));
  return people.some(({ moodle = '' }) => numbers.has(moodle) && !foreign.has(moodle));
}

/**
 * Returns the gradings whose participant numbers show their assignment. Two with different due dates have the same
 * numbers only if one was graded with the worksheet of the other.
 *
 * @throws ClassError if such a grading has recorded the times of that worksheet.
 */
function withOwnNumbers(context: ListContext): readonly GradedClass[] {
  const peopleOf = ({ submissions }: GradedClass) => submissions.flatMap(({ people }) => people);
  const hasTimes = ({ submissions }: GradedClass): boolean =>
    submissions.some(({ listed }) => listed.some(({ submitted }) => submitted !== null));
  const all = context.gradings.filter((one) => peopleOf(one).some(({ moodle }) => moodle));
  return all.filter((grading) => {
    const twin = all.find(
      (one) =>
        dueOf(one, context) !== dueOf(grading, context) && isWorksheetOf(one, peopleOf(grading)),
    );
    if (twin === undefined || !hasTimes(grading) || !hasTimes(twin)) return twin === undefined;
    throw new ClassError(
      `${grading.path} and ${twin.path} have different due dates, but the times of one worksheet; grade one of them again, with the worksheet of its own assignment as --roster`,
    );
  });
}

/** All labs of a grading have one due date. */
function dueOf({ labs }: GradedClass, { dates }: ListContext): number {
  return dates.get(labs[0] ?? '')?.time ?? 0;
}

interface NumberedContext extends ListContext {
  /** See `withOwnNumbers`. */
  readonly numbered: readonly GradedClass[];
}

/** The rows of a list that are about one assignment. */
interface ListPart {
  readonly list: TimeList;
  readonly assignment: string | undefined;
  readonly rows: readonly TimeRow[];
}

interface AssignedPart extends ListPart {
  readonly gradings: readonly GradedClass[];
}

function splitByAssignment(list: TimeList): readonly ListPart[] {
  const rowsOf = grouped(list.rows, ({ assignment }) => [assignment]);
  const names = new Set(list.rows.map(({ assignment }) => assignment));
  return [...names].map((assignment) => ({ list, assignment, rows: rowsOf(assignment) }));
}

function describePart({ list, assignment }: ListPart): string {
  return assignment === undefined ? list.file : `${inQuotes(assignment)} in ${list.file}`;
}

function assignParts(
  parts: readonly ListPart[],
  context: NumberedContext,
): readonly AssignedPart[] {
  const named = parts.flatMap((part) => {
    const gradings = gradingsByName(part, context);
    return gradings === null ? [] : { ...part, gradings };
  });
  const others = parts.filter((part) => named.every(({ rows }) => rows !== part.rows));
  // An assignment of unknown name counts by its due date, unless the same list names the lab.
  const isDated = ({ assignment, rows }: ListPart): boolean =>
    assignment !== undefined && rows.some(({ dues = [] }) => dues.length > 0);
  const dated = others.filter(isDated).map((part) => {
    const taken = named.flatMap(({ list, gradings }) => (list === part.list ? gradings : []));
    const gradings = context.gradings.filter(
      (one) => !taken.includes(one) && hasDueDate(part, one, context),
    );
    return { ...part, gradings };
  });
  const isAlone = ({ list, assignment }: ListPart): boolean =>
    assignment === undefined || parts.filter((one) => one.list === list).length === 1;
  const unnamed = others.filter(
    (part) => !isDated(part) && isAlone(part) && part.rows.some(hasTime),
  );
  const all = [...named, ...dated, ...assignUnnamed(unnamed, context)];

  for (const part of parts) {
    const labs = all.flatMap(({ rows, gradings }) => (rows === part.rows ? gradings : []));
    if (labs.length === 0) context.facts.list('Times of other assignments', [describePart(part)]);
    for (const { path } of labs) context.facts.list(`Times of ${path}`, [describePart(part)]);
  }
  for (const grading of context.gradings) refuseTwoAssignments(grading, all);
  return all;
}

/** Returns the gradings that a part names, which can be none; `null` if it names no lab at all. */
function gradingsByName(
  { list, assignment, rows }: ListPart,
  { gradings, numbered, columns }: NumberedContext,
): readonly GradedClass[] | null {
  if (list.kind === 'worksheet') {
    const people = rows.map(({ person }) => person);
    const own = numbered.filter((grading) => isWorksheetOf(grading, people));
    if (own.length > 0 || numbered.length === gradings.length) return own;
  }
  const name =
    assignment ??
    basename(list.file)
      .replace(/\.\w+$/, '')
      .replaceAll('_', ' ');
  const inColumn = columns.flatMap((one) => (folded(one.column) === folded(name) ? one.labs : []));
  if (!namesAnyLab(name) && inColumn.length === 0) return null;
  return gradings.filter(({ labs }) =>
    labs.some((lab) => namesLab(name, lab) || inColumn.includes(lab)),
  );
}

/** A date without a time of day fits many assignments. So it does not count for a lab whose assignment has a known name. */
function hasDueDate({ rows }: ListPart, { labs }: GradedClass, context: ListContext): boolean {
  const due = context.dates.get(labs[0] ?? '');
  if (due === undefined) return false;
  const hasName = context.columns.some(
    (one) => !/^#?\d+$/.test(one.column) && `${one.labs}` === `${labs}`,
  );
  const isDue = (text: string): boolean =>
    readOwnDue(text, due) === due.time - (due.time % MINUTE_MS) && (hasClock(text) || !hasName);
  return [...new Set(rows.flatMap(({ dues = [] }) => dues))].some(isDue);
}

function hasTime({ submitted }: TimeRow): boolean {
  return submitted !== null;
}

/**
 * Assigns the lists that say nothing about their lab. They count if all labs have one due date, and a single list also if
 * the returned labs have.
 */
function assignUnnamed(parts: readonly ListPart[], context: ListContext): readonly AssignedPart[] {
  const { gradings, selected } = context;
  const returned = gradings.filter(({ labs }) => labs.some((lab) => selected.includes(lab)));
  const [due, other] = new Set(
    (parts.length > 1 ? gradings : returned).map((one) => dueOf(one, context)),
  );
  const own = gradings.filter((one) => dueOf(one, context) === due);
  if (other === undefined || parts.length === 0)
    return parts.map((part) => ({ ...part, gradings: own }));
  throw new ClassError(
    `cannot tell which lab the times of ${parts.map(describePart).join(' and ')} are for; put the lab into the name of each file or assignment, as in times-${selected[0]}.csv`,
  );
}

function refuseTwoAssignments(grading: GradedClass, all: readonly AssignedPart[]): void {
  const parts = all.filter((one) => one.assignment !== undefined && one.gradings.includes(grading));
  for (const { list, assignment = '' } of parts) {
    const other = parts.find((one) => one.list === list && one.assignment !== assignment);
    if (other === undefined) continue;
    throw new ClassError(
      `${list.file} has several assignments that can be lab ${grading.labs.join(' + ')}, such as ${inQuotes(assignment)} and ${inQuotes(other.assignment ?? '')}; keep only the rows of one`,
    );
  }
}
