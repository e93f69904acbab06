/** Joins the commits of a clone with those of the earlier download, and marks the dates that something contradicts. */
import type { GitLog } from '../intake/reader-tasks.ts';
import type { Calendar } from './calendar.ts';
import type { Commit, DatedCommit, History } from './history.ts';

/** The times that the instructor has stated for the downloads of some labs, in milliseconds. */
export interface DownloadTimes {
  /** The time of the download that is graded. */
  readonly downloadedAt?: number | undefined;
  /** The latest time of a download that was graded before. */
  readonly downloadedBefore?: number | undefined;
}

export const NO_COMMITS: History = { branch: [], removed: [] };

/**
 * Returns the history of a clone, in which no commit has an outcome yet.
 *
 * @param before - The history that was graded before. It is empty if that download lacked the repository, and `null` if
 *   its commits are unknown.
 * @param calendars - Those of all members.
 */
export function joinHistories(
  log: GitLog,
  before: History | null,
  { calendars, ...times }: DownloadTimes & { readonly calendars: readonly Calendar[] },
): History {
  const { downloadedAt = Infinity, downloadedBefore } = times;
  // The instructor can grade the older download last. It is then the one that can lack a commit.
  const isOlder = downloadedBefore !== undefined && downloadedAt < downloadedBefore;
  const isUnknown = before === null || (before.branch.length === 0 && before.gap !== undefined);
  const newLackedAt = isOlder || isUnknown ? undefined : downloadedBefore;
  const lostLackedAt = isOlder && log.gap === null ? downloadedAt : undefined;

  const { branch: earlierBranch, removed: earlierRemoved } = before ?? NO_COMMITS;
  const known = new Map(
    [...earlierBranch, ...earlierRemoved.flat()].map((one) => [one.id, withoutOutcome(one)]),
  );
  // A grading stores only the newest commits. The download that had one of them also had its ancestors.
  const newestKnown = log.branch.findIndex(({ id }) => known.has(id));
  const branch = withAncestorTimes(
    log.branch.map((commit, at) => {
      const wasThere = newestKnown !== -1 && at > newestKnown;
      return known.get(commit.id) ?? (wasThere ? commit : asLacked(commit, newLackedAt));
    }),
  );

  const listed = new Set(branch.map(({ id }) => id));
  /** Returns the commits that no other list has, and that no later commit of their period replaces. */
  const stillCounting = (
    commits: readonly Commit[],
    later: readonly Commit[],
  ): readonly Commit[] => {
    const unlisted = commits.filter(({ id }) => !listed.has(id));
    for (const { id } of unlisted) listed.add(id);
    const periodsOf = ({ time }: Commit): string =>
      calendars.map(({ periodOf }) => periodOf(time)).join();
    const newest = new Map(
      newestFirst(later)
        .toReversed()
        .map((one) => [periodsOf(one), one.time]),
    );
    return unlisted.filter(
      (commit) =>
        commit.original !== undefined || (newest.get(periodsOf(commit)) ?? '') <= commit.time,
    );
  };
  // Only a commit that is certainly newer replaces one that has left the branch.
  const sinceDownload = branch.filter(
    ({ time }) => Date.parse(time) >= (downloadedBefore ?? Infinity),
  );
  const lost = [earlierBranch, ...earlierRemoved].map((commits) =>
    stillCounting(
      commits.map((one) => asLacked(withoutOutcome(one), lostLackedAt)),
      sinceDownload,
    ),
  );
  const taggedIds = new Set(log.tagged.map(({ id }) => id));
  const tagged = stillCounting(
    newestFirst(log.tagged).map((commit) => asLacked(commit, newLackedAt)),
    branch.filter(({ id, lackedAt }) => taggedIds.has(id) && lackedAt === undefined),
  );
  const removed = [...lost, tagged].filter((commits) => commits.length > 0);
  return { branch, removed, ...(log.gap !== null && { gap: log.gap }) };
}

/** Marks a commit that a download has lacked, if it claims to be older. */
function asLacked(commit: Commit, downloadedAt: number | undefined): Commit {
  if (downloadedAt === undefined || Date.parse(commit.time) >= downloadedAt) return commit;
  return { ...commit, lackedAt: new Date(downloadedAt).toISOString().replace(/\.\d+Z$/, 'Z') };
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
