/** Reads the file of a class list, and says how. */
import { basename } from 'node:path';
import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import type { ClassSource } from '../intake/cohort.ts';
import { repeatedIn, withSameGroupNames } from '../intake/list-match.ts';
import { tutorialsIn } from '../intake/partners.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { isOrderNeeded } from '../times.ts';
import { type ClassList, classListOf, type ListedPerson } from './class-list.ts';
import { type ColumnChoice, columnName } from './columns.ts';
import { describeList, describeRepeats, type ListOptions } from './description.ts';
import { listMatching } from './matching-column.ts';
import { inQuotes, readTable } from './table.ts';
import { hasTime, type TimeList, timeListOf } from './time-list.ts';

/**
 * @param file - The path for messages.
 * @throws ClassError if the list names nobody, or can be read in several ways.
 */
export function readClassList(
  bytes: Buffer,
  file: string,
  options: ListOptions = {},
): readonly ListedPerson[] {
  const list = classListOf(readTable(bytes, file), options.columns);
  for (const line of [...describeList(list), ...describeRepeats(list)]) options.print?.(line);
  return list.students.map(({ person, submitted }) => ({ person, submitted }));
}

/** The class list of a grading. */
export type Roster = Pick<ClassSource, 'rows' | 'staff'> & {
  readonly list: readonly Person[];
  /** Set if the list is Moodle's grading worksheet. The term keeps its facts. */
  readonly worksheet?: TimeList | undefined;
};

/** Like {@link readClassList}, but also finds the column that has the names of the submissions, and reads the times. */
export async function readListOfClass(
  bytes: Buffer,
  file: string,
  options: ListOptions & { submissions(): Promise<readonly ClassSubmission[]> },
): Promise<Roster> {
  const { columns = new Map(), submissions } = options;
  const list = await listMatching(readTable(bytes, file), columns, submissions);
  refuseTwoGroups(list);
  const { rows, worksheet, lines } = rowsOn(list, columns);
  for (const line of [...lines, ...describeRepeats(list)]) options.print?.(line);
  const staff = list.skipped.flatMap((row) => row.staff ?? []);
  return { list: list.students.map(({ person }) => person), staff, rows, worksheet };
}

/** Refuses a student who is in two teams. Either one's points could be the wrong ones. */
function refuseTwoGroups({ students, layout }: ClassList): void {
  const people = withSameGroupNames(students.map(({ person }) => person));
  const tutorials = tutorialsIn(people);
  for (const [person, first] of repeatedIn(people)) {
    const groups = [first.group, person.group].filter((one) => one !== undefined);
    if (new Set(groups).size < 2 || groups.every((one) => tutorials.includes(one))) continue;
    const [one, other] = [first, person].map((each) => students[people.indexOf(each)]?.row.line);
    throw new ClassError(
      `${layout.file}, lines ${one} and ${other}: one student is in the groups ${groups.map(inQuotes).join(' and ')}; remove one line, or add --columns group=none`,
    );
  }
}

/** A heading that speaks of handing in. Under `Date` or `Timestamp`, a class list can have the day of enrolment. */
const OF_SUBMISSION =
  /submi|handed|abgabe|abgegeben|remis|entrega|envio|consegna|ingeleverd|提交|提出/i;

/** Stands for the time of an upload in a list whose times cannot be read. */
const UNREADABLE_TIME = 'a time that cannot be read';

/**
 * Returns what the list says about each student's upload, and the lines that say how it was read. There are no rows
 * unless it surely has the times of the uploads. Only late days need them, and the gradebook then asks for them.
 */
function rowsOn(
  list: ClassList,
  columns: ColumnChoice,
): Pick<Roster, 'rows' | 'worksheet'> & { readonly lines: readonly string[] } {
  const column = list.fields.get('submitted');
  if (column === undefined) return { lines: describeList(list) };
  const without = (advice: string) => ({
    lines: [...describeList(list), `  The times are not recorded. ${advice}`],
  });
  const because = (cause: string) =>
    without(`For late days, give class gradebook a list with --submitted. The cause: ${cause}`);

  const { lines, problem, ...times } = readLeniently(list, columns);
  const { rows } = times;
  const isWorksheet = times.kind === 'worksheet';
  if (!isWorksheet && !columns.has('submitted') && !OF_SUBMISSION.test(column.heading)) {
    return without(
      `If ${columnName(column)} has those of the uploads, add --columns submitted=${column.at + 1}.`,
    );
  }
  if (new Set(rows.map(({ assignment }) => assignment)).size > 1)
    return because('the list is about several assignments');
  const facts = rows.map((row, at) => {
    const { person, line, submitted, dues = [], isDraft = false, isReopened } = row;
    const source = `${basename(list.layout.file)}, line ${line}`;
    // Even such a time shows that the student has handed in.
    const isUnreadable = problem !== null && !isReopened && hasTime(list.students[at]);
    const unseen = isUnreadable ? UNREADABLE_TIME : null;
    return { person, source, submitted, unseen, dues, isDraft, ...(isReopened && { isReopened }) };
  });
  const worksheet = isWorksheet ? times : undefined;
  return { rows: facts, worksheet, ...(problem === null ? { lines } : because(problem)) };
}

/** Reads a list of times. If one cannot be read, `problem` says why, and the rows have everything but the times. */
function readLeniently(
  list: ClassList,
  columns: ColumnChoice,
): TimeList & { readonly lines: readonly string[]; readonly problem: string | null } {
  const lines: string[] = [];
  try {
    const times = timeListOf(list, { columns, print: (line) => lines.push(line) });
    return { ...times, lines, problem: null };
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
    const students = list.students.map((one) => ({ ...one, submitted: null }));
    const rest = timeListOf({ ...list, students }, { columns: new Map([['clock', 'none']]) });
    // Without the times, the order of day and month is unknown too.
    const rows = rest.rows.map(({ dues = [], ...row }) => ({
      ...row,
      dues: dues.filter((due) => !isOrderNeeded(due)),
    }));
    return { ...rest, rows, lines: [], problem: error.message };
  }
}
