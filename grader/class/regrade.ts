/** The parts of an earlier grading that a regrade reuses: its seeds, its class list and its submissions. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Lab, withScenarios } from '../run/lab.ts';
import type { SeedChoice } from '../run/seeds.ts';
import { ClassError } from './class-error.ts';
import type { ResultsDirectory } from './directory.ts';
import type { Person } from './formats/person.ts';
import { filesInFolder } from './intake/handed-in.ts';
import { NOTHING } from './intake/open-submission.ts';
import { identifiedBy } from './intake/people.ts';
import { PeopleIndex } from './intake/people-index.ts';
import type { Attempt, ClassSubmission } from './intake/submissions.ts';
import { saltHash } from './manifest.ts';
import { readUngraded, ungradedWork } from './ungraded.ts';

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

/**
 * Returns the labs of an earlier grading. A lab that was graded whole is graded whole again, even if it has new
 * scenarios now. Otherwise the regraded students could earn fewer points than the others.
 */
export async function labsOf(from: ResultsDirectory, all: readonly Lab[]): Promise<readonly Lab[]> {
  const [id] = await from.ids();
  const graded = id === undefined ? [] : (await from.read(id)).results.labs;
  return all.flatMap((lab) => {
    // The lab was graded whole if the earlier grade has its total points. Adding tenths avoids rounding errors.
    const points = lab.scenarios.reduce((sum, one) => sum + Math.round(10 * one.points), 0) / 10;
    if (graded.some((one) => one.id === lab.id && one.points === points)) return [lab];
    const ids = from.manifest.labs.flatMap(({ scenarios }) => scenarios);
    const scenarios = lab.scenarios.filter((scenario) => ids.includes(scenario.id));
    return scenarios.length === 0 ? [] : [withScenarios(lab, scenarios)];
  });
}

/**
 * Rebuilds the class list of an earlier grading from the people of its submissions, because the list itself is not
 * stored. Returns `null` if that grading had no list.
 */
export async function classListOf(from: ResultsDirectory): Promise<readonly Person[] | null> {
  const all = await from.readAll();
  // Only a list adds students who handed in nothing.
  const hasMissing = all.some(({ unreadable }) => unreadable === NOTHING);
  if (!from.manifest.hasClassList && !hasMissing) return null;
  const matched = [...all, ...(await readUngraded(from))].filter(({ match }) => match !== 'none');
  const listed = matched.flatMap(({ people }) => people);
  const index = new PeopleIndex(listed);
  // A submission also keeps the export's record of a partner who matched several students on the list. Such a record
  // was never on the list, so it is left out.
  const namesSeveral = (person: Person): boolean => {
    const others = index.near(person).filter((one) => one !== person);
    return identifiedBy(person, others).length >= 2;
  };
  const people = matched.flatMap(({ people: owners, exported = [] }) =>
    owners.filter((person) => {
      const isFromExport = exported.some((one) => isDeepStrictEqual(one, person));
      return !(isFromExport && namesSeveral(person));
    }),
  );
  // A student with two submissions is listed only once.
  return [...new Map(people.map((person) => [JSON.stringify(person), person])).values()];
}

/**
 * Returns the submissions of an earlier grading, with their stored code as their files. Ungraded ones have none.
 *
 * @throws ClassError if that grading was interrupted.
 */
export async function submissionsOf(from: ResultsDirectory): Promise<readonly ClassSubmission[]> {
  if (!existsSync(join(from.path, 'grades.csv'))) {
    throw new ClassError(
      `the grading in ${from.path} was interrupted; first finish it with --resume`,
    );
  }
  const graded: ClassSubmission[] = [];
  for (const stored of await from.readAll()) {
    const { id, people, exported = people, unreadable, canvasFile } = stored;
    if (unreadable === NOTHING) continue;
    const { otherAttempts = [] } = await from.withAttempts(stored);
    const othersWithCode = otherAttempts.filter(({ storedAs = id }) => from.hasCode(storedAs));
    const attempts = [stored, ...othersWithCode]
      .sort((one, other) => (one.attempt ?? 0) - (other.attempt ?? 0))
      .map(({ folder = id, submitted, isLate, hasSkippedUpload }): Attempt => {
        const code = join(from.path, 'submissions', folder, 'code');
        const files = async () => (existsSync(code) ? filesInFolder(code) : []);
        return { submitted, isLate, files, ...(hasSkippedUpload && { hasSkippedUpload }) };
      });
    graded.push({ id, people: exported, attempts, canvasFile, isEarlier: true });
  }
  return [...graded, ...(await ungradedWork(from))];
}
