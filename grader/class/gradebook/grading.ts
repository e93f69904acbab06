/** Reads a results folder for the gradebook. There, it is called a "grading". */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import papa from 'papaparse';
import { counted } from '../../base/text/words.ts';
import { type AppliedCourse, isWholeLab } from '../../grade/course/applied-course.ts';
import { ClassError } from '../class-error.ts';
import type { ResultsDirectory, StoredSubmission } from '../directory.ts';
import { foreignNumbers, moodleGroupOf } from '../intake/moodle-groups.ts';
import { otherKitOf } from '../manifest.ts';
import { readUngraded, type UngradedSubmission } from '../ungraded.ts';
import type { Facts } from './facts.ts';

export interface GradedClass {
  readonly path: string;
  /** The labs that count. */
  readonly labs: readonly string[];
  readonly submissions: readonly StoredSubmission[];
  readonly ungraded: readonly UngradedSubmission[];
  /** False for a shard, and for a grading that has not reached its end. */
  readonly isWhole: boolean;
  /** True if `class grade` finds these results, and builds on them. */
  readonly isInTerm?: boolean;
  /** The latest time that the instructor has stated for one of its downloads, in milliseconds. */
  readonly downloadedAt?: number | undefined;
  /** The hash of these results, and then those of the results that they replace. */
  readonly hashes?: readonly string[] | undefined;
}

/** Returns the labs of a results folder that count in the course. */
export function countingLabs(
  { manifest }: ResultsDirectory,
  course: AppliedCourse | null,
): readonly string[] {
  const ids = manifest.labs.map(({ id }) => id);
  return ids.filter((id) => course === null || course.labs.some((lab) => lab.id === id));
}

/**
 * Reads the submissions with their stored points.
 *
 * @throws ClassError if none of the labs counts in the course.
 */
export async function readGrading(
  directory: ResultsDirectory,
  course: AppliedCourse | null,
  facts: Facts,
): Promise<GradedClass> {
  const { path, manifest } = directory;
  const labs = countingLabs(directory, course);
  if (labs.length === 0) {
    const ids = manifest.labs.map(({ id }) => id).join(', ');
    throw new ClassError(
      `${path} has only lab ${ids}, which does not count in ${course?.course.file}`,
    );
  }
  const submissions: StoredSubmission[] = [];
  for (const one of await directory.readAll()) submissions.push(await directory.withAttempts(one));
  const waiting = await readUngraded(directory);
  // A grading writes this file after its last submission.
  const summary = join(path, 'grades.csv');
  const isFinished = existsSync(summary);
  const lost = isFinished ? lostSubmissions(summary, [...submissions, ...waiting]) : [];

  facts.list(
    `${path} has only some scenarios, which count as the whole lab`,
    (submissions[0]?.results.labs ?? [])
      .filter((lab) => labs.includes(lab.id) && !isWholeLab(lab))
      .map(({ id, scenarios }) => `${counted(scenarios.length, 'scenario')} of lab ${id}`),
  );
  if (manifest.seeds === 1) facts.state(`${path} was graded with --seeds 1.`);
  if (otherKitOf(manifest) !== null) {
    facts.state(
      `${path} was regraded with kit ${manifest.kit}. Its reused grades can come from another version.`,
    );
  }
  return {
    path,
    labs,
    submissions: markMisnumbered(submissions),
    ungraded: [...waiting, ...lost],
    isWhole: isFinished && manifest.shard === null,
  };
}

/** Returns the submissions that grades.csv lists, but whose folders are gone. They must not count as missing. */
function lostSubmissions(
  summary: string,
  known: readonly { readonly id: string }[],
): readonly UngradedSubmission[] {
  const text = readFileSync(summary, 'utf8');
  const rows = papa.parse<string[]>(text, { skipEmptyLines: 'greedy' }).data.slice(1);
  // A spreadsheet can have changed the names in the file. So an unknown name matters only if there are too many rows.
  if (rows.length <= known.length) return [];
  // The CSV writer puts `'` before a name that looks like a formula.
  const ids = new Set(known.flatMap(({ id }) => [id, `'${id}`]));
  return rows.flatMap(([id = '']) => (ids.has(id) ? [] : { id, people: [] }));
}

/**
 * Marks the uploads that count for a participant only because a group in Moodle has the same number, such as
 * `Team Blue_2` for Bob Marsh. Their owners are a guess, and their true members are unknown.
 */
function markMisnumbered(all: readonly StoredSubmission[]): readonly StoredSubmission[] {
  const ofStudents = new Set(all.filter((one) => moodleGroupOf(one) === undefined));
  const foreign = foreignNumbers(
    [...ofStudents].flatMap(({ exported = [] }) => exported),
    [...ofStudents].flatMap(({ people }) => people),
  );
  return all.map((one) =>
    ofStudents.has(one) && foreign.has(one.exported?.[0]?.moodle)
      ? { ...one, match: 'partial', hasUnknownMembers: true }
      : one,
  );
}
