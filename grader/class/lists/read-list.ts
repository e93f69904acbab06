/** Reads the file of a class list, and says how. */
import { classListOf, type ListedPerson } from './class-list.ts';
import type { ColumnChoice } from './columns.ts';
import { describeList } from './description.ts';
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
  const list = classListOf(readTable(bytes, file), options.columns);
  for (const line of describeList(list)) options.print?.(line);
  return list.students.map(({ person, submitted }) => ({ person, submitted }));
}
