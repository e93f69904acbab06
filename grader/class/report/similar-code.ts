/** The findings of a class report about submissions with similar code. */

import { unplayable } from '../../grade/formats/test-result.ts';
import type { StoredCode, StoredSubmission } from '../directory.ts';
import {
  copiesOfEarlier,
  FINGERPRINTS_MIN,
  SIMILAR_PERCENT,
  type SimilarGroup,
  type SimilarPair,
  similarGroups,
} from '../similar/similar.ts';
import { nameOf, problemOf } from './report-data.ts';

/** The code of a submission. */
export interface ReportedCode extends StoredCode {
  /** The results folder of its class, as the instructor typed it; absent for the current class. */
  readonly earlierClass?: string;
}

export interface SimilarCode {
  /** Copies of the reference. */
  readonly ofReference: readonly StoredSubmission[];
  /** Copies from earlier classes. */
  readonly ofEarlier: readonly SimilarPair<ReportedCode>[];
  readonly groups: readonly SimilarGroup<StoredSubmission>[];
  /** All listed pairs. The first has the page `similar/1.html`, and so on. */
  readonly pairs: readonly SimilarPair<ReportedCode>[];
  /** The number of submissions with enough code to compare. */
  readonly compared: number;
  /** The submissions with too little code to compare, or with code that cannot be read in time or at all. */
  readonly notCompared: readonly StoredSubmission[];
  /** The number of submissions with fingerprints of all their files, and without stored code. */
  readonly withoutCode: number;
}

/** @param earlier - The submissions of earlier classes. */
export function similarCode(
  all: readonly StoredSubmission[],
  earlier: readonly ReportedCode[] = [],
): SimilarCode {
  const ofEarlier = copiesOfEarlier<ReportedCode>(all, earlier);
  const groups = similarGroups(all);
  return {
    ofReference: all.filter((one) => isComparable(one) && one.fromReference >= SIMILAR_PERCENT),
    ofEarlier,
    groups,
    pairs: [...ofEarlier, ...groups.flatMap(({ pairs }) => pairs)],
    compared: all.filter(isComparable).length,
    notCompared: all.filter((one) => !isComparable(one) && hasOwnCode(one)),
    withoutCode: [...all, ...earlier].filter(({ coversAllFiles }) => coversAllFiles).length,
  };
}

/** False for an upload without a Raft, and for the untouched skeleton. */
function hasOwnCode(one: StoredSubmission): boolean {
  return problemOf(one) === null || (one.unreadable === null && unplayable(one.results) !== null);
}

function isComparable({ fingerprints }: StoredSubmission): boolean {
  return fingerprints.length >= FINGERPRINTS_MIN;
}

/** Returns a name such as `ada`, or `ada in ../2025/results`. */
export function nameWithClass(code: ReportedCode): string {
  const { earlierClass } = code;
  return earlierClass === undefined ? nameOf(code) : `${nameOf(code)} in ${earlierClass}`;
}
