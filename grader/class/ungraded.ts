/** The submissions of a results folder that have no grade yet, after a fault or an interruption. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ResultsDirectory } from './directory.ts';
import type { Person } from './formats/person.ts';

export const UNGRADED = 'ungraded.txt';

export interface UngradedSubmission {
  readonly id: string;
  /** Empty if only the name of the submission is known. */
  readonly people: readonly Person[];
}

export async function readUngraded(
  directory: ResultsDirectory,
): Promise<readonly UngradedSubmission[]> {
  const text = await readFile(join(directory.path, UNGRADED), 'utf8').catch(() => '');
  const graded = new Set(await directory.ids());
  const ids = text.split(/\r?\n/).filter((id) => id !== '' && !graded.has(id));
  return ids.map((id) => ({ id, people: [] }));
}
