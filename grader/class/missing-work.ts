/** Tells from the record of a submission whether its students have handed in nothing. */
import { commitsIn } from './commits/history.ts';
import { EMPTY_REPOSITORY, NOTHING } from './intake/open-submission.ts';
import type { SubmissionRecord } from './record.ts';

export type WorkFacts = Pick<SubmissionRecord, 'unreadable' | 'history'>;

/** True if there is no upload and no commit. */
export function hasNoUpload(record: WorkFacts): boolean {
  return record.unreadable === NOTHING || isEmptyRepository(record);
}

/** An empty clone with a history is damaged: its refs name commits that it has lost. */
export function isEmptyRepository({ unreadable, history }: WorkFacts): boolean {
  return unreadable === EMPTY_REPOSITORY && history === undefined;
}

/** True for a repository whose newest commit is the unchanged skeleton, like each other one that can count. */
export function hasOnlySkeleton({ history }: WorkFacts): boolean {
  if (history === undefined || history.branch[0]?.outcome !== 'untouched') return false;
  const isKnown = history.gap === undefined || history.gap === 'trimmed';
  return (
    isKnown && commitsIn(history).every(({ outcome = 'untouched' }) => outcome === 'untouched')
  );
}
