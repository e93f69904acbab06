/** Compares the owners of repositories with the class list, which knows their whole logins and their roles. */
import type { Person } from '../../formats/person.ts';
import { idKey, isSamePerson } from '../people.ts';
import type { ClassSubmission } from '../submissions.ts';

/** Returns the submissions with their corrected owners, and the ids of the staff's repositories, which it leaves out. */
export function withListedOwners(
  submissions: readonly ClassSubmission[],
  students: readonly Person[],
  staff: readonly Person[],
): { readonly found: readonly ClassSubmission[]; readonly ofStaff: readonly string[] } {
  const everybody = [...students, ...staff];
  const found = submissions.flatMap(
    (one) => withoutStaff(withListedLogin(one, everybody), staff, students) ?? [],
  );
  const ids = new Set(found.map(({ id }) => id));
  return { found, ofStaff: submissions.map(({ id }) => id).filter((id) => !ids.has(id)) };
}

/**
 * Corrects the login that was guessed from the name of a repository, with the help of the class list.
 *
 * The guess removes the start that all names share. For `lab-cs-ada` and `lab-cs-bob`, it gives `ada`, although the
 * login may be `cs-ada`. So the shortest listed login that ends the name, and covers the guess, replaces it.
 */
function withListedLogin(submission: ClassSubmission, list: readonly Person[]): ClassSubmission {
  const id = submission.id.toLowerCase();
  const guess = submission.people[0]?.login?.toLowerCase();
  if (guess === undefined || submission.people.length > 1 || !id.endsWith(`-${guess}`))
    return submission;
  const [login] = list
    .flatMap((person) => person.login?.toLowerCase() ?? [])
    .filter((one) => one.length >= guess.length && id.endsWith(`-${one}`))
    .sort((one, other) => one.length - other.length);
  return login === undefined || login === guess
    ? submission
    : { ...submission, people: [{ login }] };
}

/**
 * Removes the staff from the owners of a repository. Returns `null` if nobody else owns it. A tutor often accepts an
 * assignment to try it.
 *
 * @param students - Somebody who is listed in both roles is a student.
 */
function withoutStaff(
  submission: ClassSubmission,
  staff: readonly Person[],
  students: readonly Person[],
): ClassSubmission | null {
  const { id, clone, people } = submission;
  if (clone === undefined || staff.length === 0) return submission;
  const isStaff = (person: Person): boolean =>
    staff.some((one) => isSamePerson(one, person)) &&
    !students.some((one) => isSamePerson(one, person));
  // A clone without a prefix has the login as its name.
  if (people.length === 0) return isStaff({ login: idKey(id) }) ? null : submission;
  const others = people.filter((person) => !isStaff(person));
  return others.length === 0 ? null : { ...submission, people: others };
}
