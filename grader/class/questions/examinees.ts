/** The students of a results folder, each of whom gets a sheet of their own. */
import { plainly } from '../../base/text/visible.ts';
import { ClassError } from '../class-error.ts';
import { folderNameOf } from '../folder-names.ts';
import type { Person } from '../formats/person.ts';

export interface Examinee {
  readonly name: string;
  /** The name of the student's page, without `.html`. No two students share it, on any file system. */
  readonly fileName: string;
  /** The id of the submission. */
  readonly submission: string;
  /** The student's position among those who handed it in, from 0. */
  readonly position: number;
  /** All texts by which `--student` finds the student. */
  readonly aliases: readonly string[];
}

/** The name of the page with all sheets, without `.html`. */
export const ALL_SHEETS = 'all';

const FILE_NAME_MAX = 60;
/** A message names at most this many students. */
const NAMES_MAX = 8;

/** The part of a `ResultsDirectory` that names its students. */
interface StoredPeople {
  ids(): Promise<readonly string[]>;
  readRecord(id: string): Promise<{ readonly people: readonly Person[] }>;
}

export async function examineesOf(results: StoredPeople): Promise<readonly Examinee[]> {
  const examinees: Examinee[] = [];
  const takenNames = new Set([ALL_SHEETS]);
  const ids = new Map<string, string | undefined>();
  for (const submission of await results.ids()) {
    const { people } = await results.readRecord(submission);
    // Without a class list, a plain folder names nobody.
    const owners: readonly Person[] = people.length === 0 ? [{}] : people;
    for (const [position, person] of owners.entries()) {
      const name = plainly(person.name ?? person.login ?? person.email ?? submission);
      const fileName = unusedName(name, takenNames);
      takenNames.add(fileName);
      ids.set(fileName, person.login ?? person.email ?? person.student);
      const aliases = [submission, fileName, ...Object.values(person)];
      examinees.push({ name, fileName, submission, position, aliases });
    }
  }
  // A tutor must be able to tell the printed pages of two namesakes apart.
  const byName = Map.groupBy(examinees, ({ name }) => comparable(name));
  return examinees.map((one) => {
    if (byName.get(comparable(one.name))?.length === 1) return one;
    return { ...one, name: `${one.name} (${plainly(ids.get(one.fileName) ?? one.submission)})` };
  });
}

/** `Lovelace, Ada` becomes `lovelace-ada`, or else `lovelace-ada-2`. */
function unusedName(name: string, taken: ReadonlySet<string>): string {
  const words = comparable(name).match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['student'];
  const plain = folderNameOf([...words.join('-')].slice(0, FILE_NAME_MAX).join(''));
  let unused = plain;
  for (let count = 2; taken.has(unused); count++) unused = `${plain}-${count}`;
  return unused;
}

/**
 * Finds a student by a whole name or id, or else by a part of one. The id of a group's submission finds all its members.
 *
 * @throws ClassError if the text fits nobody, or several submissions.
 */
export function findExaminees(all: readonly Examinee[], text: string): readonly Examinee[] {
  const wanted = comparable(text).trim();
  const fitting = (fits: (alias: string) => boolean): readonly Examinee[] =>
    all.filter(({ aliases }) => aliases.map(comparable).some(fits));
  const exact = fitting((alias) => alias === wanted);
  const byName = all.filter(({ name }) => comparable(name).includes(wanted));
  const found =
    [exact, byName].find((some) => some.length > 0) ?? fitting((alias) => alias.includes(wanted));
  const submissions = new Set(found.map(({ submission }) => submission));
  if (submissions.size === 1) return found;
  const quoted = JSON.stringify(plainly(text));
  if (found.length === 0) {
    throw new ClassError(
      `these results have no student ${quoted}. Give a name, a login, an email address or the id of a submission, as in grades.csv`,
    );
  }
  const names = found
    .slice(0, NAMES_MAX)
    .map(({ name, submission }) =>
      name.endsWith(')') ? name : `${name} (${plainly(submission)})`,
    );
  const more = found.length > NAMES_MAX ? ', and more' : '';
  throw new ClassError(
    `${quoted} fits several students: ${names.join(', ')}${more}. Give the whole name, or the id in brackets`,
  );
}

function comparable(text: string): string {
  return text.normalize().toLowerCase();
}
