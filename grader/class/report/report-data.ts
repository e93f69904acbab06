/** Facts about submissions that several parts of a class report use. */

import { labOf } from '../../grade/formats/results.ts';
import { loadingErrorOf, unplayable, unplayableLabs } from '../../grade/formats/test-result.ts';
import { withoutEscapes } from '../../grade/formats/text.ts';
import type { LabGrade } from '../../run/points.ts';
import { concernsAboutCommits } from '../commits/remarks.ts';
import { CUT_SHORT, isCutShort } from '../cut-short.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import { findPerson, isSamePerson } from '../intake/people.ts';

/** The page with all failures of a submission, in its folder. */
export const FAILURES_PAGE = 'failures.html';

/** The remark for a student without a submission, who may be an author of a submission with unclear owners. */
export const CONTESTED = 'may have a part in an upload that does not count for them';

/** A student with less than this share of the points is probably stuck. */
const FEW_PERCENT = 20;

/** An earlier grading of the same class, used to show progress since then. */
export interface EarlierResults {
  /** The name of its folder. */
  readonly name: string;
  readonly all: readonly StoredSubmission[];
}

/** Returns the submission of the same student in an earlier grading. */
export function earlierSubmission(
  { id, people: [person = {}] }: StoredSubmission,
  { all }: EarlierResults,
): StoredSubmission | undefined {
  const same = all.find((other) => other.id === id);
  if (same !== undefined) return same;
  const people = firstPeople.get(all) ?? all.map((other) => ({ ...other.people[0] }));
  firstPeople.set(all, people);
  const known = findPerson(id, person, people);
  return known === undefined ? undefined : all[people.indexOf(known)];
}

/** The first person of each submission, by grading. */
const firstPeople = new WeakMap<readonly StoredSubmission[], readonly Person[]>();

/**
 * Returns the labs and scenarios that the report shows, taken from the first submission. It leaves out a scenario that
 * the course has dropped. Such a scenario has 0 points, and only the submissions that fail it have it.
 */
export function labsOf(all: readonly StoredSubmission[]): readonly LabGrade[] {
  const isInAll = (id: string): boolean =>
    all.every(({ results }) =>
      results.labs.some((lab) => lab.scenarios.some((one) => one.id === id)),
    );
  return (all[0]?.results.labs ?? []).map((lab) => ({
    ...lab,
    scenarios: lab.scenarios.filter(({ id, points }) => points > 0 || isInAll(id)),
  }));
}

/** Returns the names of the people who handed in a submission, or the name of the submission. */
export function nameOf({ id, people }: Pick<StoredSubmission, 'id' | 'people'>): string {
  const names = people.flatMap(({ name }) => name ?? []);
  return names.length === 0 ? id : names.join(', ');
}

/** Adds an id to the names that several students have, as in `Wei Wang (wei2@example.edu)`. */
export function withDistinctNames(all: readonly StoredSubmission[]): readonly StoredSubmission[] {
  const byName = new Map<string | undefined, Person[]>();
  for (const person of all.flatMap(({ people }) => people)) {
    byName.set(person.name, [...(byName.get(person.name) ?? []), person]);
  }
  const distinct = (person: Person, id: string): Person => {
    const { name, login, email, student, canvas, moodle } = person;
    const namesakes = byName.get(name) ?? [];
    if (name === undefined || namesakes.length === 1) return person;
    // If one student has two submissions, only their ids tell them apart.
    const isTwice = namesakes.filter((one) => isSamePerson(one, person)).length > 1;
    const label = isTwice ? id : (login ?? email ?? student ?? canvas ?? moodle ?? id);
    return { ...person, name: `${name} (${label})` };
  };
  return all.map((one) => ({
    ...one,
    people: one.people.map((person) => distinct(person, one.id)),
  }));
}

export function percentOf({ results }: Pick<StoredSubmission, 'results'>): number {
  return shareInPercent(results.earned, results.points);
}

/** Rounds to a whole percent, but gives 100 only for all, and 0 only for nothing. */
export function shareInPercent(part: number, whole: number): number {
  if (part <= 0 || whole === 0) return 0;
  return part >= whole ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / whole)));
}

/** True if there are scenarios, and each has the verdict "passed". */
export function hasPassedAll(labs: readonly LabGrade[]): boolean {
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  return scenarios.length > 0 && scenarios.every(({ verdict }) => verdict === 'passed');
}

/** Returns the reasons why a person should look at a submission. */
export function concernsOf(one: StoredSubmission): readonly string[] {
  const { match, hasUnusedFiles, results } = one;
  const hasFewPoints = results.earned * 100 < results.points * FEW_PERCENT;
  // The reason why a submission is unreadable also explains all its labs.
  const isReadable = one.unreadable === null;
  // Each item is a text if the concern applies.
  const concerns = [
    problemOf(one) ?? (hasFewPoints && fewPointsRemark(results)),
    ...unplayableLabs(results).map(
      ([id]) => isReadable && `lab ${id} cannot run: ${reasonOf(labOf(results, id))}`,
    ),
    ...results.labs.map((lab) => isReadable && unplayedRemark(lab)),
    isCutShort(results) && CUT_SHORT,
    one.hasSkippedUpload && 'an earlier upload was graded, because the last one has no Raft',
    ...concernsAboutCommits(one),
    match === 'contested' && CONTESTED,
    one.listed.some(({ unseen }) => unseen !== null) &&
      'the class list has an upload that was not graded',
    one.listed.some(({ isDraft }) => isDraft) && 'the upload is a draft',
    one.hasUnknownMembers && 'the class list lacks members of its group',
    match === 'none' && 'not on the class list',
    match === 'partial' && 'matched to the class list by a part of the name',
    hasUnusedFiles && results.earned < results.points && 'another version of a file was not graded',
  ];
  return concerns.filter((concern) => typeof concern === 'string');
}

/** Returns a remark if a lab does not work in the submission's language, or if its code was not handed in. */
function unplayedRemark({ id, scenarios }: LabGrade): string | null {
  const [first] = scenarios;
  const { verdict, unfinished, needsTypeScript, file } = first?.failure ?? {};
  if (needsTypeScript) return `lab ${id} needs TypeScript`;
  const hasOwnRemark = first?.failedBasis !== undefined || unfinished !== undefined;
  if (verdict === 'not judged' && !hasOwnRemark) return `lab ${id} was not judged`;
  const isMissing = verdict === 'not written yet' && file !== undefined;
  return isMissing ? `lab ${id} has no ${file}` : null;
}

/** Returns a remark such as `0 points: 2A.1 failed (no progress)` for a Raft that runs. */
function fewPointsRemark({ labs, earned }: StoredSubmission['results']): string {
  const points = earned === 0 ? '0 points' : `under ${FEW_PERCENT} % of the points`;
  const first = labs
    .flatMap(({ scenarios }) => scenarios)
    .find(({ verdict }) => verdict !== 'passed' && verdict !== 'not judged');
  return first === undefined ? points : `${points}: ${first.id} failed (${first.verdict})`;
}

/** Leaves out the submissions that cannot run, because they say nothing about a scenario's difficulty. */
export function playedOf(all: readonly StoredSubmission[]): readonly StoredSubmission[] {
  return all.filter((one) => problemOf(one) === null);
}

/** Returns the reason why a submission has no regular grade, or `null`. */
export function problemOf({ unreadable, results }: StoredSubmission): string | null {
  if (unreadable !== null) return unreadable;
  if (unplayable(results) !== null) return `cannot run: ${reasonOf(results.labs[0])}`;
  const scenarios = results.labs.flatMap((lab) => lab.scenarios);
  const isJudged = scenarios.some(
    ({ verdict }) => verdict !== 'not written yet' && verdict !== 'not judged',
  );
  if (isJudged || scenarios.length === 0) return null;
  // One stub can keep all scenarios from being judged, however much else is written.
  const stub = scenarios.find(({ failure }) => failure?.stub)?.failure?.stub;
  if (stub !== undefined)
    return `no scenario was judged, because the function ${stub} is not written yet`;
  if (scenarios.some(({ verdict }) => verdict === 'not written yet')) return 'nothing written yet';
  const basis = scenarios[0]?.failedBasis;
  return `no scenario was judged${basis === undefined ? '' : `, because ${basis} did not pass`}`;
}

/** Returns the first sentence of a lab's loading error, without its place, which differs between submissions. */
function reasonOf(lab: LabGrade | undefined): string {
  const error = lab && loadingErrorOf(lab);
  const message = error?.problems?.[0]?.message ?? error?.text ?? '';
  // Removes everything from the end of the first sentence or line.
  return withoutEscapes(message).replace(/\.(\s.*)?$|\n.*/s, '');
}
