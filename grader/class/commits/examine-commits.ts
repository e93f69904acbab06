/** Finds the outcome of each commit that can count, and of as few others as possible. */
import type { Calendar } from './calendar.ts';
import { type Commit, commitsIn, type History, withCommit } from './history.ts';
import { type SelectedCommit, selectCommits } from './select-commits.ts';

/** The maximum number of commits that are examined. Only a long series of commits that do not load reaches it. */
const EXAMINED_MAX = 200;

/**
 * The facts about the code of a commit. It is `unavailable` if the clone lacks it, and `excessive` if it has exhausted
 * the reader.
 */
export type CommitFindings =
  | (Required<Pick<Commit, 'code' | 'outcome'>> & Pick<Commit, 'original'>)
  | 'unavailable'
  | 'excessive';

export interface ExaminedRepository {
  /** `null` for a repository without any commit. */
  readonly history: History | null;
  /** For each different code that can count, its earliest commit. The oldest comes first. */
  readonly selected: readonly SelectedCommit[];
}

/** @param selections - The calendars for each selection that the gradebook may make, see `CommitSchedule`. */
export async function examineCommits(
  unexamined: History,
  selections: readonly (readonly Calendar[])[],
  examine: (commit: Commit) => Promise<CommitFindings>,
): Promise<ExaminedRepository> {
  let history = unexamined;
  // The gradebook has a doubt if it needs one of these commits.
  const unavailable = new Set<string>();
  for (let count = 0; ; count += 1) {
    const next = selections
      .flatMap((calendars) => selectCommits(history, calendars).unexamined)
      .find(({ id }) => !unavailable.has(id));
    if (next === undefined) break;
    const findings = count < EXAMINED_MAX ? await examine(next) : 'excessive';
    // Each further commit could take the reader's whole limit of time.
    if (findings === 'excessive') {
      history = { ...history, gap: 'long' };
      break;
    }
    const { original: _, ...commit } = next;
    if (findings !== 'unavailable') history = withCommit(history, { ...commit, ...findings });
    else if (!history.branch.includes(next)) history = withoutRemoved(history, next);
    else {
      unavailable.add(next.id);
      history = { ...history, gap: 'damaged' };
    }
  }
  const selected = selections.flatMap((calendars) => selectCommits(history, calendars).selected);
  const isEmpty = commitsIn(history).length === 0 && history.gap === undefined;
  return {
    history: isEmpty ? null : trimmed(history, selections),
    selected: earliestOfEachCode(selected),
  };
}

function withoutRemoved(history: History, { id }: Commit): History {
  const removed = history.removed.map((commits) => commits.filter((commit) => commit.id !== id));
  return { ...history, removed: removed.filter((commits) => commits.length > 0) };
}

/** Leaves out the commits before the oldest one that was examined. A later due date cannot select them. */
function trimmed(history: History, selections: readonly (readonly Calendar[])[]): History {
  const { branch, gap } = history;
  const length = branch.findLastIndex(({ outcome, original }) => outcome ?? original) + 1;
  if (gap === 'damaged' || gap === 'long' || (gap === undefined && length === branch.length))
    return history;
  const short: History = {
    ...history,
    branch: branch.slice(0, Math.max(1, length)),
    gap: 'trimmed',
  };
  // Without a commit in time, only the whole branch shows that there is none.
  const isEnough = selections.every((calendars) => !selectCommits(short, calendars).isTooShort);
  return isEnough ? short : history;
}

function earliestOfEachCode(all: readonly SelectedCommit[]): readonly SelectedCommit[] {
  const timeOf = ({ commit }: SelectedCommit): number => Date.parse(commit.time);
  const oldestFirst = all.toSorted((one, other) => timeOf(one) - timeOf(other));
  return oldestFirst.filter(
    (one) => oldestFirst.find(({ commit }) => commit.code === one.commit.code) === one,
  );
}
