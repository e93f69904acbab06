/** Joins the commits of a clone with those of the earlier download, and marks the dates that something contradicts. */
import type { GitLog } from '../intake/reader-tasks.ts';
import type { Calendar } from './calendar.ts';
import { type Commit, commitsIn, type DatedCommit, type History } from './history.ts';

/** The facts about the earlier downloads of a repository. */
export interface EarlierDownloads {
  /** `null` if their commits are unknown. It is empty if they lacked the repository. */
  readonly history: History | null;
  /** The latest time that the instructor has stated for one of them, in milliseconds. */
  readonly downloadedAt: number | undefined;
}

export const NO_COMMITS: History = { branch: [], removed: [] };

/**
 * Returns the history of a clone, in which no commit has an outcome yet.
 *
 * @param calendars - Those of all members.
 */
export function joinHistories(
  log: GitLog,
  earlier: EarlierDownloads,
  calendars: readonly Calendar[],
): History {
  const before = earlier.history ?? NO_COMMITS;
  const known = new Map(commitsIn(before).map((commit) => [commit.id, commit]));
  const downloadedAt = earlier.history === null ? -Infinity : (earlier.downloadedAt ?? -Infinity);
  const withEvidence = (commit: DatedCommit, wasThere: boolean): Commit => {
    const stored = known.get(commit.id);
    if (stored !== undefined) return withoutOutcome(stored);
    const isBackdated = !wasThere && Date.parse(commit.time) < downloadedAt;
    return isBackdated ? { ...commit, lackedAt: formatTime(downloadedAt) } : commit;
  };
  // A grading stores only the newest commits. The download that had one of them also had its ancestors.
  const newestKnown = log.branch.findIndex(({ id }) => known.has(id));
  const branch = withAncestorTimes(
    log.branch.map((commit, at) => withEvidence(commit, newestKnown !== -1 && at > newestKnown)),
  );

  const listed = new Set(branch.map(({ id }) => id));
  const notYetListed = (commits: readonly Commit[]): readonly Commit[] => {
    const fresh = commits.filter(({ id }) => !listed.has(id));
    for (const { id } of fresh) listed.add(id);
    return fresh;
  };
  const isReplaced = (commit: DatedCommit, byOneOf: readonly DatedCommit[]): boolean =>
    byOneOf.some((later) => replaces(later, commit, calendars));
  // Only a commit that is certainly newer replaces one that has left the branch.
  const sinceDownload = branch.filter(
    ({ time }) => Date.parse(time) >= (earlier.downloadedAt ?? Infinity),
  );
  const taggedIds = new Set(log.tagged.map(({ id }) => id));
  const taggedOnBranch = branch.filter(({ id, lackedAt }) => taggedIds.has(id) && !lackedAt);
  const lost = [before.branch, ...before.removed].map((commits) =>
    notYetListed(commits.map(withoutOutcome)).filter(
      (commit) => commit.original !== undefined || !isReplaced(commit, sinceDownload),
    ),
  );
  const tagged = notYetListed(newestFirst(log.tagged).map((commit) => withEvidence(commit, false)));
  const removed = [...lost, tagged.filter((commit) => !isReplaced(commit, taggedOnBranch))];
  return {
    branch,
    removed: removed.filter((commits) => commits.length > 0),
    ...(log.gap !== null && { gap: log.gap }),
  };
}

/** True if the first commit is later than the second, and in the same period. */
function replaces(
  later: DatedCommit,
  commit: DatedCommit,
  calendars: readonly Calendar[],
): boolean {
  return (
    later.time > commit.time &&
    calendars.every(({ periodOf }) => periodOf(later.time) === periodOf(commit.time))
  );
}

export function withoutOutcome({ code: _, outcome: __, ...commit }: Commit): Commit {
  return commit;
}

/** Marks the commits that claim to be older than an ancestor. */
function withAncestorTimes(branch: readonly Commit[]): readonly Commit[] {
  const marked: Commit[] = [];
  let latest = '';
  for (const commit of branch.toReversed()) {
    marked.push(commit.time < latest ? { ...commit, ancestorTime: latest } : commit);
    if (commit.time > latest) latest = commit.time;
  }
  return marked.reverse();
}

function newestFirst(commits: readonly DatedCommit[]): readonly DatedCommit[] {
  const distinct = new Map(commits.map((commit) => [commit.id, commit]));
  return [...distinct.values()].sort((one, other) => Date.parse(other.time) - Date.parse(one.time));
}

function formatTime(time: number): string {
  return new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');
}
