/**
 * Selects the commits of a repository that can count for one student. `class grade` grades them, and `class gradebook`
 * takes the one that keeps the most points.
 *
 * Each period of the calendar offers its last commit. If that does not load, the period also offers its newest commit
 * that does, and its newest one in which some lab does. Once a commit has all points, the later periods offer nothing.
 *
 * The selection depends on the outcomes of the commits. So a grading repeats it until none is `unexamined`.
 */
import type { Calendar } from './calendar.ts';
import { type Commit, commitsIn, type History, isUsable, shortId } from './history.ts';

export interface SelectedCommit {
  readonly commit: Commit;
  /** True if a download or an ancestor contradicts the date of the commit. */
  readonly isDisputed: boolean;
  /** The last commit of the period, if that does not load, and this one stands in for it. */
  readonly insteadOf?: Commit;
}

export interface CommitSelection {
  /** The oldest first. */
  readonly selected: readonly SelectedCommit[];
  /** The commits whose outcome the selection lacks, the oldest first. */
  readonly unexamined: readonly Commit[];
  /** True if the history has a gap, and the commit in time may be in it. */
  readonly isTooShort: boolean;
}

/** Commits of which the first usable one counts, the newest first. */
interface Period {
  readonly commits: readonly Commit[];
  isDisputed(commit: Commit): boolean;
}

/**
 * @param calendars - That of the class, and that of the student's extension. Both count, so that an extension never
 *   lowers a grade.
 */
export function selectCommits(history: History, calendars: readonly Calendar[]): CommitSelection {
  const periods = calendars.flatMap((calendar) => periodsIn(history, calendar));
  const offered = periods.filter(({ commits }) => commits.length > 0);
  // If all commits are too late, the last one stands for the submission.
  const selection = selectIn(
    offered.length > 0 ? offered : [undisputed(history.branch.slice(0, 1))],
  );
  const lacksCommitInTime = ({ periodOf, lastState }: Calendar): boolean =>
    lastState !== 'only' &&
    !history.branch.some((commit) => isUsable(commit) && periodOf(commit.time) === 0);
  const isTooShort = history.gap !== undefined && calendars.some(lacksCommitInTime);
  return { ...selection, isTooShort };
}

/** Returns the sentence that tells a student why an earlier commit counts; none if the last one does. */
export function describeStandIn({ insteadOf }: SelectedCommit): readonly string[] {
  if (insteadOf === undefined) return [];
  const reason = insteadOf.outcome === 'untouched' ? 'is the unchanged skeleton' : 'does not load';
  return [`The later commit ${shortId(insteadOf)} ${reason}.`];
}

function selectIn(periods: readonly Period[]): Omit<CommitSelection, 'isTooShort'> {
  const selected = new Map<string, SelectedCommit>();
  const unexamined: Commit[] = [];
  const endOf = ({ commits: [last] }: Period): number => Date.parse(last?.time ?? '');
  let fullSince = Infinity;
  for (const period of periods.toSorted((one, other) => endOf(one) - endOf(other))) {
    const [last] = period.commits;
    if (last === undefined || endOf(period) > fullSince) continue;
    const select = (commit: Commit): void => {
      // A commit is certain as soon as one period has no dispute about it.
      if (selected.get(commit.id)?.isDisputed === false) return;
      const isDisputed = period.isDisputed(commit);
      selected.set(commit.id, { commit, isDisputed, ...(commit !== last && { insteadOf: last }) });
      if (commit.outcome === 'full' && !isDisputed)
        fullSince = Math.min(fullSince, Date.parse(commit.time));
    };
    const found = period.commits.find((commit) => commit.outcome === undefined || isUsable(commit));
    // A commit that does not load stays selected, because another lab of it may load, and because it explains a 0.
    if (last.outcome !== undefined) select(last);
    const newer = period.commits.slice(0, found && period.commits.indexOf(found));
    const partial = newer.find(({ outcome }) => outcome === 'partial');
    if (partial !== undefined) select(partial);
    if (found?.outcome !== undefined) select(found);
    else if (found !== undefined) unexamined.push(found);
  }
  const timeOf = ({ commit }: SelectedCommit): number => Date.parse(commit.time);
  const oldestFirst = [...selected.values()].sort((one, other) => timeOf(one) - timeOf(other));
  // The skeleton counts only if the student has handed in nothing else.
  const begun = oldestFirst.filter(({ commit }) => commit.outcome !== 'untouched');
  return { selected: begun.length > 0 ? begun : oldestFirst.slice(0, 1), unexamined };
}

function periodsIn(history: History, { periodOf, lastState }: Calendar): readonly Period[] {
  const { branch, removed } = history;
  if (lastState === 'only') return [undisputed(branch.slice(0, 1))];
  const isDisputed = ({ time, lackedAt, ancestorTime }: Commit): boolean =>
    lackedAt !== undefined ||
    (ancestorTime !== undefined && periodOf(ancestorTime) > periodOf(time));
  const inTime = (commits: readonly Commit[]): readonly (readonly Commit[])[] =>
    [...Map.groupBy(commits, ({ time }) => periodOf(time))]
      .filter(([period]) => period < Infinity)
      .map(([, ofPeriod]) => ofPeriod);
  // A disputed commit must not hide the one that counts without it. Neither must a later commit hide a repair.
  const lists = [
    ...[branch, ...removed].flatMap((commits) => [
      commits,
      commits.filter((one) => !isDisputed(one)),
    ]),
    ...commitsIn(history).flatMap((commit) => (commit.original === undefined ? [] : [[commit]])),
  ];
  return [
    ...lists.flatMap(inTime).map((commits) => ({ commits, isDisputed })),
    ...(lastState === 'also' ? [branch, ...removed].map(undisputed) : []),
  ];
}

function undisputed(commits: readonly Commit[]): Period {
  return { commits, isDisputed: () => false };
}
