/** The last lines of a grading: who has no regular grade, and why. */

import { unplayable } from '../grade/formats/test-result.ts';
import type { StoredSubmission } from './directory.ts';
import { RAFT_FINDERS } from './intake/part-files.ts';
import { hasNoUpload, hasOnlySkeleton, type WorkFacts } from './missing-work.ts';

interface Summarized extends WorkFacts {
  readonly id: string;
  readonly hasSkippedUpload?: boolean;
}

/** Returns the number of submissions in which the grader found no Raft, and lines about them. */
export function unreadableSummary(all: readonly Summarized[]): {
  readonly unreadable: number;
  readonly lines: readonly string[];
} {
  const isAbsent = (one: Summarized): boolean => hasNoUpload(one) || hasOnlySkeleton(one);
  const absent = all.filter(isAbsent).map(({ id }) => id);
  const reasons = new Map<string, string[]>();
  for (const { id, unreadable } of all.filter((one) => !isAbsent(one))) {
    if (unreadable === null) continue;
    const ids = reasons.get(unreadable) ?? [];
    ids.push(id);
    reasons.set(unreadable, ids);
  }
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
