/** The last lines of a grading: who has no regular grade, and why. */
import { NOTHING } from './intake/open-submission.ts';

interface Summarized {
  readonly id: string;
  /** See `SubmissionRecord`. */
  readonly unreadable: string | null;
}

/** Returns the number of submissions in which the grader found no Raft, and lines about them. */
export function unreadableSummary(all: readonly Summarized[]): {
  readonly unreadable: number;
  readonly lines: readonly string[];
} {
  const reasons = new Map<string, string[]>();
  for (const { id, unreadable } of all) {
    if (unreadable !== null) reasons.set(unreadable, [...(reasons.get(unreadable) ?? []), id]);
  }
  const absent = reasons.get(NOTHING) ?? [];
  reasons.delete(NOTHING);
  const largest = [...reasons].sort(([, one], [, other]) => other.length - one.length);
  const unreadable = largest.reduce((sum, [, ids]) => sum + ids.length, 0);
  const total = all.length - absent.length;
  const causes = largest.map(([reason, ids]) => `${ids.length} × ${reason}`).join(', ');
  return {
    unreadable,
    lines: [
      ...(unreadable === 0
        ? []
        : [`${unreadable} of ${total} submissions could not be read: ${causes}.`]),
      ...(absent.length === 0
        ? []
        : [`Handed in nothing: ${absent.length} (${absent.join(', ')}).`]),
    ],
  };
}
