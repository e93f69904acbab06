/** Reads the files that `class gradebook` computes the accounts from. */
import { realpathSync } from 'node:fs';
import { allLabs } from '../../../labs/optional.ts';
import { visible } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import { ClassError } from '../../class/class-error.ts';
import { type LatePolicy, readPolicy } from '../../class/gradebook/late/late-policy.ts';
import { type Correction, readCorrections } from '../../class/lists/correction-list.ts';
import { readTable } from '../../class/lists/table.ts';
import { readTimeList, type TimeList } from '../../class/lists/time-list.ts';
import type { Course } from '../../grade/course/course.ts';
import { UsageError } from '../command-line.ts';
import { read } from '../common/files.ts';
import { columnChoice, readList } from '../common/list-options.ts';
import type { GradebookOptions } from './gradebook-options.ts';

/** Prints a line on standard error, because standard output can have the gradebook. */
export function tell(line: string): void {
  console.error(visible(line));
}

/** Returns the policy of `--late` or of the course; `null` if there is none. */
export async function readLatePolicy(
  { late, due, submitted }: GradebookOptions,
  course: Course | null,
): Promise<LatePolicy | null> {
  if (course?.late) {
    if (late === undefined) return { ...course.late, file: course.file };
    throw new UsageError(
      `${course.file} has a late policy, and so has ${late}. Leave out --late, or remove "late" from the course file.`,
    );
  }
  const ids = allLabs.map(({ id }) => id);
  if (late !== undefined) return readPolicy(await read(late), late, ids);
  if (due === undefined && submitted === undefined) return null;
  throw new UsageError(
    '--due and --submitted need a late policy. Add "late" to the course file, or "late: platform" if the platform deducts. Or add --late <file>',
  );
}

/** Returns the rows of the course's list, and then those of `--corrections`. */
export async function readAllCorrections(
  { corrections, encoding }: GradebookOptions,
  course: Course | null,
): Promise<readonly Correction[]> {
  const ids = (course?.labs ?? allLabs).map(({ id }) => id);
  const lists = await readEachOnce([course?.corrections, corrections], encoding);
  return lists.flatMap(({ file, bytes }) => {
    const rows = readCorrections(readTable(bytes, file), ids);
    tell(`Read ${counted(rows.length, 'correction')} from ${file}.`);
    return rows;
  });
}

/** Returns the lists of `--submitted`, and the worksheet, which has times and extensions too. */
export async function readTimeLists(
  { submitted = [], worksheet, columns, dateOrder, encoding }: GradebookOptions,
  policy: LatePolicy | null,
): Promise<readonly TimeList[]> {
  const lists = await readEachOnce([...submitted, worksheet], encoding);
  return lists.flatMap(({ file, bytes }) => {
    const isDescribed = submitted.length === 0 || submitted.includes(file);
    const choice = columnChoice(isDescribed ? columns : []);
    try {
      return readTimeList(bytes, file, { columns: choice, dateOrder, print: tell });
    } catch (error) {
      // Unless the kit deducts, a worksheet can be filled although its dates are in an unknown language.
      const isOptional = (policy === null || policy.by) && !submitted.includes(file);
      if (isOptional && error instanceof ClassError) return [];
      throw error;
    }
  });
}

/** Reads lists. A file that is named twice counts once. */
async function readEachOnce(
  files: readonly (string | undefined)[],
  encoding: string | undefined,
): Promise<readonly { readonly file: string; readonly bytes: Buffer }[]> {
  const lists = new Map<string, { file: string; bytes: Buffer }>();
  for (const file of files.filter((one) => one !== undefined)) {
    const bytes = await readList(file, encoding);
    if (!lists.has(realpathSync(file))) lists.set(realpathSync(file), { file, bytes });
  }
  return [...lists.values()];
}
