/** The last lines of a grading: who has no regular grade, and why. */

import { unplayable } from '../grade/formats/test-result.ts';
import type { StoredSubmission } from './directory.ts';
import { NOTHING } from './intake/open-submission.ts';
import { RAFT_FINDERS } from './intake/part-files.ts';

interface Summarized {
  readonly id: string;
  /** A few words on why the grader found no Raft, or `null`. */
  readonly unreadable: string | null;
  readonly hasSkippedUpload?: boolean;
}

/** Returns the number of submissions in which the grader found no Raft, and lines about them. */
export function unreadableSummary(all: readonly Summarized[]): {
  readonly unreadable: number;
  readonly lines: readonly string[];
} {
  const reasons = new Map<string, string[]>();
  for (const { id, unreadable } of all) {
    if (unreadable === null) continue;
    const ids = reasons.get(unreadable) ?? [];
    ids.push(id);
    reasons.set(unreadable, ids);
  }
  const absent = reasons.get(NOTHING) ?? [];
  reasons.delete(NOTHING);
  const mostCommonFirst = [...reasons].sort(([, one], [, other]) => other.length - one.length);
  const unreadable = mostCommonFirst.reduce((sum, [, ids]) => sum + ids.length, 0);
  const total = all.length - absent.length;
  const causes = mostCommonFirst.map(([reason, ids]) => `${ids.length} × ${reason}`).join(', ');
  // If most submissions hold several Rafts or archives, the instructor has probably named a folder above the class.
  const crowdedReasons = [...RAFT_FINDERS.map(({ several }) => several), 'too many archives'];
  const crowded = crowdedReasons.flatMap((reason) => reasons.get(reason) ?? []);
  const skipped = all.filter(({ hasSkippedUpload }) => hasSkippedUpload).map(({ id }) => id);
  const lines: string[] = [];
  if (unreadable > 0)
    lines.push(`${unreadable} of ${total} submissions could not be read: ${causes}.`);
  if (2 * crowded.length > total) {
    lines.push('If these hold several students, name the folder with one entry for each student.');
  }
  if (skipped.length > 0) {
    lines.push(
      `An earlier upload counts, because the last one has no Raft: ${skipped.join(', ')}.`,
    );
  }
  if (absent.length > 0) lines.push(`Handed in nothing: ${absent.length} (${absent.join(', ')}).`);
  return { unreadable, lines };
}

/** A line about the submissions that were read, but have a lab whose code cannot run. */
export function unloadedLines(all: readonly StoredSubmission[]): readonly string[] {
  const ids = all
    .filter(({ unreadable }) => unreadable === null)
    .filter(({ results }) => results.labs.some((lab) => unplayable({ labs: [lab] }) !== null))
    .map(({ id }) => id);
  const line = `0 points in a lab, because the code does not compile or load: ${ids.length} (${ids.join(', ')}).`;
  return ids.length === 0 ? [] : [line];
}
