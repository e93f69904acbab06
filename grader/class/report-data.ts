/** Facts about submissions that several parts of a class report use. */
import { unplayable } from '../report/formats/test-result.ts';
import type { LabGrade } from '../run/points.ts';
import type { StoredSubmission } from './directory.ts';

/** Returns the labs of the first submission. They are the same for the whole class. */
export function labsOf(all: readonly StoredSubmission[]): readonly LabGrade[] {
  return all[0]?.results.labs ?? [];
}

/** Returns the names of the people who handed in a submission, or the name of the submission. */
export function nameOf({ id, people }: Pick<StoredSubmission, 'id' | 'people'>): string {
  const names = people.flatMap(({ name }) => name ?? []);
  return names.length === 0 ? id : names.join(', ');
}

/** `1 submission`, `2 submissions` */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

export function percentOf({ results }: Pick<StoredSubmission, 'results'>): number {
  return results.points === 0 ? 0 : Math.round((100 * results.earned) / results.points);
}

/** Returns the reason why a person should look at a submission, or `null`. */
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
