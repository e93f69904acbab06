/** The parts of an earlier grading that a regrade reuses: its labs, its class list and its submissions. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Lab, withScenarios } from '../run/lab.ts';
import { ClassError } from './class-error.ts';
import type { ResultsDirectory } from './directory.ts';
import type { Person } from './formats/person.ts';
import { filesInFolder } from './intake/handed-in.ts';
import { NOTHING } from './intake/open-submission.ts';
import { identifiedBy } from './intake/people.ts';
import { PeopleIndex } from './intake/people-index.ts';
import type { Attempt, ClassSubmission } from './intake/submissions.ts';
import { isEmptyRepository } from './missing-work.ts';
import { readUngraded, ungradedWork } from './ungraded.ts';
import type { ListedFacts } from './uploads/uploads.ts';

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

/** True if the groups of an earlier grading handed in together. */
export async function hadTeams(from: ResultsDirectory): Promise<boolean> {
  const all = await from.readAll();
  return all.some(
    ({ people, exported = [] }) => exported.length > 0 && people.length > exported.length,
  );
}

/** Returns the facts of the earlier class list that stay true, such as extensions. The times stay with the code. */
export async function recordedRows(from: ResultsDirectory): Promise<readonly ListedFacts[]> {
  const rows: ListedFacts[] = [];
  for (const id of await from.ids()) rows.push(...(await from.readRecord(id)).listed);
  return rows.map((row) => ({ ...row, submitted: null }));
}

/**
 * Returns the submissions of an earlier grading, with their stored code as their files. Ungraded ones have none.
 *
 * @param isWholeClass - True if the new export has everybody, so that nobody can get lost.
 * @throws ClassError if that grading was interrupted, and the new export may lack somebody.
 */
export async function submissionsOf(
  from: ResultsDirectory,
  isWholeClass = false,
): Promise<readonly ClassSubmission[]> {
  if (!isWholeClass && !existsSync(join(from.path, 'grades.csv'))) {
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
      .map((record): Attempt => {
        const { folder = id, submitted, isLate } = record;
        const code = join(from.path, 'submissions', folder, 'code');
        const files = async () => (existsSync(code) ? filesInFolder(code) : []);
        const isEmpty = isEmptyRepository(record);
        return { submitted, isLate, files, record, ...(isEmpty && { isEmptyRepository: true }) };
      });
    graded.push({ id, people: exported, attempts, canvasFile, isEarlier: true });
  }
  return [...graded, ...(await ungradedWork(from))];
}
