/** Reads the file of a class list, and says how. */
import { basename } from 'node:path';
import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import type { ClassSource } from '../intake/cohort.ts';
import { repeatedIn, withSameGroupNames } from '../intake/list-match.ts';
import { tutorialsIn } from '../intake/partners.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { type ClassList, classListOf, type ListedPerson } from './class-list.ts';
import { describeList, describeRepeats, type ListOptions } from './description.ts';
import { listMatching } from './matching-column.ts';
import { inQuotes, readTable } from './table.ts';
import { timeListOf } from './time-list.ts';

/**
 * @param file - The path for messages.
 * @throws ClassError if the list names nobody, or can be read in several ways.
 */
export function readClassList(
  bytes: Buffer,
  file: string,
  options: ListOptions = {},
): readonly ListedPerson[] {
  return peopleOn(classListOf(readTable(bytes, file), options.columns), options);
}

/** The class list of a grading. */
export type Roster = Pick<ClassSource, 'rows'> & { readonly list: readonly Person[] };

/** Like {@link readClassList}, but also finds the column that has the names of the submissions, and reads the times. */
export async function readListOfClass(
  bytes: Buffer,
  file: string,
  options: ListOptions & { submissions(): Promise<readonly ClassSubmission[]> },
): Promise<Roster> {
  const { columns = new Map(), submissions } = options;
  const list = await listMatching(readTable(bytes, file), columns, submissions);
  refuseTwoGroups(list);
  return { list: peopleOn(list, options).map(({ person }) => person), rows: rowsOn(list, options) };
}

function peopleOn(list: ClassList, { print }: ListOptions): readonly ListedPerson[] {
  for (const line of [...describeList(list), ...describeRepeats(list)]) print?.(line);
  return list.students.map(({ person, submitted }) => ({ person, submitted }));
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

/**
 * Returns what the list says about each student's upload; `undefined` if it has no times that can be read. Only late
 * days need them, and the gradebook then asks for `--submitted`.
 */
function rowsOn(list: ClassList, { columns, print }: ListOptions): Roster['rows'] {
  if (!list.fields.has('submitted')) return undefined;
  try {
    const { rows } = timeListOf(list, { columns });
    if (new Set(rows.map(({ assignment }) => assignment)).size > 1) {
      throw new ClassError('the list is about several assignments');
    }
    return rows.map(({ person, line, submitted, dues = [], isDraft = false }) => {
      const source = `${basename(list.layout.file)}, line ${line}`;
      return { person, source, submitted, unseen: null, dues, isDraft };
    });
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
    print?.(
      `  The times are not recorded. For late days, give class gradebook a list with --submitted. The cause: ${error.message}`,
    );
    return undefined;
  }
}
