/**
 * The history of a repository, as a grading stores it. Each commit is an upload with the committer's date as its time.
 *
 * A grading examines only the commits that can count (`select-commits.ts`). It stores a grade for each different code
 * among them, as an attempt of the submission. The gradebook selects commits by the same rules, and finds their grades by
 * the hash of the code.
 */

export interface DatedCommit {
  readonly id: string;
  /** In UTC, such as `2026-11-30T22:15:00Z`. So the order of the texts is that of the times. */
  readonly time: string;
}

/**
 * `full`: the code has all points. `loads`: it has fewer. `partial`: one lab loads, and another does not.
 * `broken`: there is no Raft, or no lab loads. `untouched`: it is the unchanged skeleton.
 */
export const OUTCOMES = ['full', 'loads', 'partial', 'broken', 'untouched'] as const;

export type CommitOutcome = (typeof OUTCOMES)[number];

export interface Commit extends DatedCommit {
  /** The time of a download that lacked the commit, although the commit claims to be older. */
  readonly lackedAt?: string;
  /** The latest date among its ancestors, if that is later than its own. */
  readonly ancestorTime?: string;
  /** The hash of its code. Only a commit that was examined has this field and the next. */
  readonly code?: string;
  readonly outcome?: CommitOutcome;
  /** Set if the instructor has repaired it: the hash of the student's own code, or without a Raft the commit's id. */
  readonly original?: string;
}

/**
 * The reason why commits are unknown. `shallow`: the clone ends early. `damaged`: it lacks objects, or cannot be read.
 * `long`: it exceeds a limit. `trimmed`: the grading has left out the commits that were too old to count.
 */
export const GAPS = ['shallow', 'damaged', 'long', 'trimmed'] as const;

export type Gap = (typeof GAPS)[number];

export interface History {
  /** The first parents of the default branch, newest first. */
  readonly branch: readonly Commit[];
  /**
   * Further commits that the student has handed in, in lists like `branch`. An earlier download or Classroom 50 has seen
   * them, and a forced push or a merge has taken them off the branch since.
   */
  readonly removed: readonly (readonly Commit[])[];
  readonly gap?: Gap;
  /** Set if the commit that is checked out is from another branch. */
  readonly hasOtherCheckout?: true;
}

export function commitsIn({ branch, removed }: History): readonly Commit[] {
  return [...branch, ...removed.flat()];
}

/** True for a commit with work of the student's own that loads. */
export function isUsable({ outcome }: Commit): boolean {
  return outcome === 'full' || outcome === 'loads';
}

/** Returns the start of a commit's id, which Git accepts in its place. */
export function shortId({ id }: Pick<DatedCommit, 'id'>): string {
  return id.slice(0, 10);
}

/** Returns a text such as `commit 3e2e004064 of 2026-11-30T22:15:00Z`. */
export function describeCommit(commit: DatedCommit): string {
  return `commit ${shortId(commit)} of ${commit.time}`;
}

/** Like {@link describeCommit}, and names a repair. */
export function describeGraded(commit: Commit): string {
  const repair = commit.original === undefined ? '' : ", with the instructor's repair";
  return `${describeCommit(commit)}${repair}`;
}

export function mapCommits(history: History, change: (commit: Commit) => Commit): History {
  const removed = history.removed.map((commits) => commits.map(change));
  return { ...history, branch: history.branch.map(change), removed };
}

export function withCommit(history: History, changed: Commit): History {
  return mapCommits(history, (commit) => (commit.id === changed.id ? changed : commit));
}
