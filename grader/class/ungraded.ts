/**
 * The submissions of a results folder that have no grade yet, after a fault or an interruption.
 *
 * `ungraded.txt` has their names, and decides who waits. `ungraded.json` adds the people, if the folder has it.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { decodeText } from '../base/decode.ts';
import { readJson } from '../base/saved-json.ts';
import { ClassError } from './class-error.ts';
import { namesIn, type ResultsDirectory } from './directory.ts';
import type { Person } from './formats/person.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { shownName } from './intake/unreadable.ts';
import { MATCH, PERSON } from './stored-shapes.ts';

export const UNGRADED = 'ungraded.txt';
const DETAILS = 'ungraded.json';

export interface UngradedSubmission extends Pick<ClassSubmission, 'id' | 'exported' | 'match'> {
  /** Empty if only the name of the submission is known. */
  readonly people: readonly Person[];
  /** Set for a student on the class list who handed in nothing. */
  readonly isMissing?: boolean;
}

const DETAILS_SHAPE = v.strictObject({
  version: v.literal(1),
  submissions: v.array(
    v.strictObject({
      id: v.string(),
      people: v.array(PERSON),
      exported: v.exactOptional(v.array(PERSON)),
      match: v.exactOptional(MATCH),
      isMissing: v.exactOptional(v.boolean()),
    }),
  ),
});

/** @throws ClassError if the record is damaged, or from a later version of the kit. */
export async function readUngraded(
  directory: ResultsDirectory,
): Promise<readonly UngradedSubmission[]> {
  const names = await namesIn(directory.path);
  if (!names.includes(UNGRADED)) return [];
  const text = decodeText(await readFile(join(directory.path, UNGRADED)));
  const details = names.includes(DETAILS) ? await readDetails(join(directory.path, DETAILS)) : [];
  const known = new Map(details.map((one) => [one.id, one]));
  const graded = new Set(await directory.ids());
  const ids = text.split(/\r?\n/).filter((id) => id !== '' && !graded.has(id));
  return ids.map((id) => known.get(id) ?? { id, people: [] });
}

async function readDetails(file: string): Promise<readonly UngradedSubmission[]> {
  try {
    const document = readJson(await readFile(file));
    if (v.is(DETAILS_SHAPE, document)) return document.submissions;
  } catch {
    // Invalid JSON is reported below.
  }
  throw new ClassError(
    `${file} is damaged, or from a later version of the kit; use that version, or delete the file`,
  );
}

/** Replaces the record. A folder in which nobody waits has neither file. */
export async function writeUngraded(
  directory: ResultsDirectory,
  submissions: readonly UngradedSubmission[],
): Promise<void> {
  if (submissions.length === 0) {
    for (const name of [UNGRADED, DETAILS]) await directory.removeSummary(name);
    return;
  }
  const details = JSON.stringify({ version: 1, submissions }, null, 2);
  await directory.writeSummary(DETAILS, `${details}\n`);
  await directory.writeSummary(UNGRADED, submissions.map(({ id }) => id).join('\n'));
}

export function asUngraded(submission: ClassSubmission): UngradedSubmission {
  const { id, people, exported, match, attempts, isUngraded } = submission;
  return {
    id,
    people,
    ...(exported && { exported }),
    ...(match && { match }),
    ...(attempts.length === 0 && !isUngraded && { isMissing: true }),
  };
}

/** Returns the ungraded work for a later grading. It keeps waiting unless the new export replaces it. */
export async function ungradedWork(from: ResultsDirectory): Promise<readonly ClassSubmission[]> {
  return (await readUngraded(from))
    .filter(({ isMissing }) => !isMissing)
    .map(({ id, people, exported = people }) => {
      return { id, people: exported, attempts: [], isEarlier: true, isUngraded: true };
    });
}

/** True for an interrupted grading that does not say who waits. */
export async function hasUnknownGaps({ path }: ResultsDirectory): Promise<boolean> {
  const names = await namesIn(path);
  return !names.includes('grades.csv') && !names.includes(UNGRADED);
}

/** Returns a line about the grades that a folder lacks, or no line if it is complete. */
export async function describeGaps(directory: ResultsDirectory): Promise<readonly string[]> {
  const advice = 'Finish the grading with --resume.';
  if (await hasUnknownGaps(directory)) {
    return [`NOT FINISHED: ${directory.path} has no grades.csv, and may lack students. ${advice}`];
  }
  const ids = (await readUngraded(directory)).map(({ id }) => shownName(id));
  return ids.length === 0 ? [] : [`NOT GRADED in ${directory.path}: ${ids.join(', ')}. ${advice}`];
}
