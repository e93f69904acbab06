/** The parts of an earlier grading that a regrade takes over: its seeds, its class list and some of its submissions. */
import { isDeepStrictEqual } from 'node:util';
import type { Person } from '../report/formats/person.ts';
import type { SeedChoice } from '../run/seeds.ts';
import { ClassError } from './class-error.ts';
import type { ResultsDirectory, StoredSubmission } from './directory.ts';
import { saltHash } from './manifest.ts';
import { NOTHING } from './open-submission.ts';
import { isSamePerson } from './people.ts';
import type { ClassSubmission } from './submissions.ts';

/**
 * Returns the seeds of an earlier grading.
 *
 * @throws ClassError if it graded only a shard, or used a different salt.
 */
export function seedChoiceOf(
  { path, manifest }: Pick<ResultsDirectory, 'path' | 'manifest'>,
  salt: string | undefined,
): SeedChoice {
  const { firstSeed, shard } = manifest;
  if (shard !== null) throw new ClassError(`${path} is a shard; merge the shards first`);
  const seeds = manifest.seeds === null ? {} : { seeds: manifest.seeds };
  if (manifest.saltHash === null) {
    if (salt === undefined) return { firstSeed: firstSeed ?? 1, ...seeds };
    throw new ClassError(`${path} was graded without a salt; remove --salt`);
  }
  if (salt === undefined) throw new ClassError(`${path} was graded with a salt; add --salt <word>`);
  if (saltHash(salt) === manifest.saltHash) return { firstSeed: 1, ...seeds, salt };
  throw new ClassError(`${path} was graded with a different salt; use the same one`);
}

/** Returns the class list of an earlier grading; `null` if it had none. */
export async function classListOf(from: ResultsDirectory): Promise<readonly Person[] | null> {
  const all = await from.readAll();
  // The manifests of older kits do not say whether there was a list.
  const { hasClassList = all.some(({ unreadable }) => unreadable === NOTHING) } = from.manifest;
  if (!hasClassList) return null;
  // A student with two submissions is listed only once.
  const people = all.flatMap((stored) => (stored.match === 'none' ? [] : stored.people));
  return [...new Map(people.map((person) => [JSON.stringify(person), person])).values()];
}

/**
 * Finds the earlier submissions that a new export leaves out. Their grades stay, so the export can consist of a single
 * late submission.
 *
 * @returns `kept`: those submissions, with the people who have no new one. `current`: the new submissions, and the
 *   people who have still handed in nothing.
 */
export async function leftOutOf(
  submissions: readonly ClassSubmission[],
  from: ResultsDirectory | null,
): Promise<{
  readonly kept: readonly StoredSubmission[];
  readonly current: readonly ClassSubmission[];
}> {
  const handedIn = submissions.filter(({ attempts }) => attempts.length > 0);
  const kept = ((await from?.readAll()) ?? []).flatMap((stored) => {
    if (stored.unreadable === NOTHING || handedIn.some(({ id }) => id === stored.id)) return [];
    const people = stored.people.filter((person) => !isAmong(handedIn, person));
    return people.length === 0 && stored.people.length > 0 ? [] : [{ ...stored, people }];
  });
  const isKept = ({ id, people, attempts }: ClassSubmission): boolean =>
    attempts.length === 0 &&
    (kept.some((one) => one.id === id) || people.some((person) => isAmong(kept, person)));
  return { kept, current: submissions.filter((one) => !isKept(one)) };
}

function isAmong(all: readonly Pick<ClassSubmission, 'people'>[], person: Person): boolean {
  // A class list can have nothing but names.
  const isSame = (other: Person): boolean =>
    isSamePerson(person, other) || isDeepStrictEqual(person, other);
  return all.some(({ people }) => people.some(isSame));
}
