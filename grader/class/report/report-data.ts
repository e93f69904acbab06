/** Facts about submissions that several parts of a class report use. */
import type { Person } from '../../report/formats/person.ts';
import { unplayable } from '../../report/formats/test-result.ts';
import type { LabGrade } from '../../run/points.ts';
import type { StoredSubmission } from '../directory.ts';
import { isSamePerson } from '../intake/people.ts';

/** Returns the labs of the first submission. They are the same for the whole class. */
export function labsOf(all: readonly StoredSubmission[]): readonly LabGrade[] {
  return all[0]?.results.labs ?? [];
}

/** Returns the names of the people who handed in a submission, or the name of the submission. */
export function nameOf({ id, people }: Pick<StoredSubmission, 'id' | 'people'>): string {
  const names = people.flatMap(({ name }) => name ?? []);
  return names.length === 0 ? id : names.join(', ');
}

/** Adds an id to the names that several students have, as in `Wei Wang (wei2@example.edu)`. */
export function withDistinctNames(all: readonly StoredSubmission[]): readonly StoredSubmission[] {
  const everybody = all.flatMap(({ people }) => people);
  const distinct = (person: Person, id: string): Person => {
    const { name, login, email, student, canvas, moodle } = person;
    if (name === undefined || everybody.filter((one) => one.name === name).length === 1)
      return person;
    const isTwice = everybody.filter((one) => isSamePerson(one, person)).length > 1;
    const label = isTwice ? id : (login ?? email ?? student ?? canvas ?? moodle ?? id);
    return { ...person, name: `${name} (${label})` };
  };
  return all.map((one) => ({
    ...one,
    people: one.people.map((person) => distinct(person, one.id)),
  }));
}

export function percentOf({ results }: Pick<StoredSubmission, 'results'>): number {
  return results.points === 0 ? 0 : Math.round((100 * results.earned) / results.points);
}

/** Returns the reasons why a person should look at a submission. */
export function concernsOf(one: StoredSubmission): readonly string[] {
  const { match, hasUnusedFiles, results } = one;
  const concerns = [
    problemOf(one),
    match === 'none' && 'not on the class list',
    match === 'partial' && 'matched to the class list by a part of the name',
    hasUnusedFiles && results.earned < results.points && 'another version of a file was not graded',
  ];
  return concerns.filter((concern) => typeof concern === 'string');
}

/** Returns the reason why a submission has no regular grade, or `null`. */
export function problemOf({ unreadable, results }: StoredSubmission): string | null {
  if (unreadable !== null) return unreadable;
  const error = unplayable(results);
  if (error !== null) return `cannot run: ${reasonOf(error)}`;
  const scenarios = results.labs.flatMap((lab) => lab.scenarios);
  const isBegun = scenarios.some(
    ({ verdict }) => verdict !== 'not written yet' && verdict !== 'not judged',
  );
  return isBegun || scenarios.length === 0 ? null : 'nothing written yet';
}

/** Returns the first sentence of an error without its source location, which differs between submissions. */
function reasonOf(text: string): string {
  return text.replace(/^\S+:\d+: |\.(\s.*)?$|\n.*/gs, '');
}
