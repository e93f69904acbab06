/**
 * The manifests of earlier releases do not say whether the grading had a class list. The submissions show it, because only
 * a list adds students who handed in nothing.
 */
import type { SubmissionRecord } from '../directory.ts';
import { NOTHING } from '../intake/open-submission.ts';
import type { Manifest } from '../manifest.ts';

export function hadClassList(manifest: Manifest, all: readonly SubmissionRecord[]): boolean {
  return manifest.hasClassList ?? all.some(({ unreadable }) => unreadable === NOTHING);
}
