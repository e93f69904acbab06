/** Everybody in a class: the submissions, and the people on the class list who handed in nothing. */

import type { Person } from '../../report/formats/person.ts';
import { ClassError } from '../class-error.ts';
import {
  GROUP_MAX,
  idFor,
  tidied,
  tutorialsIn,
  withClassList,
  withoutReplaced,
} from './list-match.ts';
import { isSamePerson } from './people.ts';
import { type ClassSubmission, findSubmissions } from './submissions.ts';
import { printable } from './unreadable.ts';

/** The location of a class, and the settings for finding its submissions. */
export interface ClassSource {
  /** The folder or archive that contains all submissions. */
  readonly folder: string;
  /** The class list, or `null`. */
  readonly list: readonly Person[] | null;
  /** The attempt that counts, if an export has more than one. */
  readonly attempt: 'last' | 'best';
}

export interface Cohort {
  /** Sorted by id. */
  readonly submissions: readonly ClassSubmission[];
  /** Lines about ignored files, and about submissions from people who are not on the class list. */
  readonly remarks: readonly string[];
  /** Closes the archive with the submissions. */
  close(): void;
}

/**
 * @param earlier - The submissions of an earlier grading. Each stays, unless its students have a new one.
 * @throws ClassError if there are no submissions.
 */
export async function findCohort(
  source: ClassSource,
  earlier: readonly ClassSubmission[] = [],
): Promise<Cohort> {
  const { folder, attempt } = source;
  const list = source.list === null ? null : tidied(source.list);
  const { submissions: found, ignored, close } = await findSubmissions(folder, earlier);
  const all = [...found, ...earlier.filter(({ id }) => !found.some((one) => one.id === id))];
  all.sort((one, other) => (one.id < other.id ? -1 : 1));
  const { submissions, partners } =
    list === null ? { submissions: withoutReplaced(all), partners: [] } : withClassList(all, list);
  if (found.length === 0) {
    close();
    throw new ClassError(
      `no submissions found in ${folder}; it must contain a folder or archive for each`,
    );
  }
  const graded =
    attempt === 'best'
      ? submissions
      : submissions.map((one) => ({ ...one, attempts: one.attempts.slice(-1) }));
  const strangers = submissions.filter(({ match }) => match === 'none').map(({ id }) => id);
  const guesses = submissions
    .filter(({ match }) => match === 'partial')
    .map(({ id, people }) => `${id} → ${people.map((one) => one.name ?? idFor(one)).join(' + ')}`);
  const remarks = [
    ...remark('Ignored, because it is not a submission', ignored),
    ...remark(
      'Kept from the earlier grading; --whole-class drops them',
      submissions.filter(({ isEarlier }) => isEarlier).map(({ id }) => id),
    ),
    ...remark('Not on the class list', strangers),
    ...remark('Matched to the class list by a part of the name; check these', guesses),
    ...remark("Group members who get the points of a partner's submission", partners),
    ...remark(
      `Groups with more than ${GROUP_MAX} members share no points`,
      tutorialsIn(list ?? []),
    ),
    ...remark('Several submissions from the same student; keep only one', doublesIn(submissions)),
  ];
  return { submissions: graded, remarks, close };
}

const NAMES_SHOWN = 50;

/** One line about the names, or no line if there are none. */
function remark(text: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const rest = names.length - NAMES_SHOWN;
  const shown = names.slice(0, NAMES_SHOWN).map(printable).join(', ');
  return [`${text}: ${shown}${rest > 0 ? ` and ${rest} more` : ''}.`];
}

/** Returns a text such as `bob + bob (1)` for each person with several submissions. */
function doublesIn(all: readonly ClassSubmission[]): readonly string[] {
  const doubles = all
    .flatMap(({ people }) => people)
    .map((person) => all.filter(({ people }) => people.some((one) => isSamePerson(person, one))))
    .filter((own) => own.length > 1);
  return [...new Set(doubles.map((own) => own.map(({ id }) => id).join(' + ')))];
}
