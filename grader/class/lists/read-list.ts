/** Reads the file of a class list, and says how. */
import type { ClassSubmission } from '../intake/submissions.ts';
import { type ClassList, classListOf, type ListedPerson } from './class-list.ts';
import type { ColumnChoice } from './columns.ts';
import { describeList, describeRepeats } from './description.ts';
import { listMatching } from './matching-column.ts';
import { readTable } from './table.ts';

export interface ListOptions {
  readonly columns?: ColumnChoice | undefined;
  /** Gets the lines that say how the list was read. */
  readonly print?: (line: string) => void;
}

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

/** Like {@link readClassList}, but also finds the column that has the names of the submissions. */
export async function readListOfClass(
  bytes: Buffer,
  file: string,
  options: ListOptions & { submissions(): Promise<readonly ClassSubmission[]> },
): Promise<readonly ListedPerson[]> {
  const { columns = new Map(), submissions } = options;
  return peopleOn(await listMatching(readTable(bytes, file), columns, submissions), options);
}

function peopleOn(list: ClassList, { print }: ListOptions): readonly ListedPerson[] {
  for (const line of [...describeList(list), ...describeRepeats(list)]) print?.(line);
  return list.students.map(({ person, submitted }) => ({ person, submitted }));
}
