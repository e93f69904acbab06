/**
 * Reads the history of a repository in a reader, and examines the commits that can count.
 *
 * The code of a commit comes from one of three places: the clone, the instructor's repair in its files, or the results
 * of the earlier download. Those have the repairs, and the commits that a forced push has removed.
 */
import { join } from 'node:path';
import { SubmissionError } from '../../run/submission-error.ts';
import { UNTOUCHED } from '../intake/find-raft.ts';
import {
  type Openable,
  type OpeningOptions,
  type OpenSubmission,
  TOO_MUCH,
  withDesk,
  withOpen,
} from '../intake/open-submission.ts';
import { type GitLog, MISSING_OBJECTS, READ_LOG } from '../intake/reader-tasks.ts';
import type { Attempt, ClassSubmission } from '../intake/submissions.ts';
import { codeHashOf } from '../uploads/upload-history.ts';
import type { Calendar } from './calendar.ts';
import { type Commit, commitsIn, type History, type Outcome } from './history.ts';
import { joinHistories, NO_COMMITS, withoutOutcome } from './known-commits.ts';
import type { Schedule } from './schedule.ts';
import { type SelectedCommit, selectCommits } from './select-commits.ts';

/** The maximum number of commits that are examined. Only a long series of commits that do not load reaches it. */
const EXAMINED_MAX = 200;

interface Examination {
  readonly schedule: Schedule;
  readonly opener: OpeningOptions;
  /** Grades some code, or looks up its grade. It is called once for each hash. */
  judge(open: OpenSubmission): Promise<Outcome>;
}

export interface ExaminedRepository {
  /** `null` for a repository without any commit. */
  readonly history: History | null;
  /** For each different code that can count, its earliest commit. The oldest comes first. */
  readonly selected: readonly SelectedCommit[];
}

/** Options with a reader that may read the `.git` folder. */
type RepositoryOpener = OpeningOptions & Required<Pick<OpeningOptions, 'desk'>>;

function gitFoldersOf({ clone }: ClassSubmission): readonly string[] {
  return clone === undefined ? [] : [join(clone.path, '.git')];
}

export function examineCommits(
  submission: ClassSubmission,
  examination: Examination,
): Promise<ExaminedRepository> {
  const { opener } = examination;
  return withDesk(
    opener,
    (desk) => examine(submission, new CommitSource(submission, { ...opener, desk }), examination),
    gitFoldersOf(submission),
  );
}

async function examine(
  submission: ClassSubmission,
  source: CommitSource,
  { schedule, judge }: Examination,
): Promise<ExaminedRepository> {
  const selections = schedule.calendarsOf(submission);
  let history = await source.readHistory(selections.flat(), schedule.downloadedAt);
  const outcomes = new Map<string, Outcome>();
  // The commits of the branch whose code cannot be had. The gradebook has a doubt if it needs one.
  const unavailable = new Set<string>();
  for (let count = 0; ; count += 1) {
    const next = selections
      .flatMap((calendars) => selectCommits(history, calendars).unexamined)
      .find(({ id }) => !unavailable.has(id));
    if (next === undefined) break;
    const found = await source.open(next);
    if (found === null) {
      unavailable.add(next.id);
      history = withoutRemoved(history, next);
      const isDamaged = submission.clone !== undefined && history.branch.includes(next);
      if (isDamaged) history = { ...history, gap: 'damaged' };
      continue;
    }
    const { open, original } = found;
    const outcome = outcomes.get(open.hash) ?? (await judge(open));
    outcomes.set(open.hash, outcome);
    const { original: _, ...commit } = next;
    history = withCommit(history, {
      ...commit,
      code: open.hash,
      outcome,
      ...(original && { original }),
    });
    // Each commit that exhausts the reader takes its whole limit of time.
    if (count === EXAMINED_MAX || open.problem?.reason === TOO_MUCH) {
      history = { ...history, gap: 'long' };
      break;
    }
  }
  const selected = selections.flatMap((calendars) => selectCommits(history, calendars).selected);
  const isEmpty = commitsIn(history).length === 0 && history.gap === undefined;
  return {
    history: isEmpty ? null : trimmed(history, selections),
    selected: earliestOfEachCode(selected),
  };
}

/** Returns the outcome that needs no grading; `null` for code that the student has written. */
export function outcomeOfSkeleton({ notes, problem }: OpenSubmission): Outcome | null {
  return problem === null && notes.includes(UNTOUCHED) ? 'untouched' : null;
}

/** Opens the commits of one repository. */
class CommitSource {
  readonly #submission: ClassSubmission;
  readonly #opener: RepositoryOpener;
  /** The attempts of the earlier grading, and its history. */
  readonly #stored: readonly Attempt[];
  readonly #before: History | undefined;
  /** The repaired code, by the hash of the student's code. A repair holds for each commit with that code. */
  readonly #repairs = new Map<string, Openable>();
  readonly #opened = new Map<string, OpenSubmission | null>();

  constructor(submission: ClassSubmission, opener: RepositoryOpener) {
    const { isEarlier, attempts, storedAttempts = [] } = submission;
    this.#submission = submission;
    this.#opener = opener;
    this.#stored = isEarlier ? attempts : storedAttempts;
    this.#before = this.#stored.at(-1)?.record?.history;
    for (const commit of commitsIn(this.#before ?? NO_COMMITS)) {
      const repair = this.#storedCode(commit);
      if (commit.original && repair) this.#repairs.set(commit.original, repair);
    }
  }

  async readHistory(
    calendars: readonly Calendar[],
    downloadedAt: number | undefined,
  ): Promise<History> {
    const { clone } = this.#submission;
    if (clone === undefined) return mapCommits(this.#before ?? NO_COMMITS, withoutOutcome);
    // Without a due date, the files count as they are, even if the instructor has checked out an older commit.
    const start = calendars.every(({ lastState }) => lastState === 'only') ? 'checkout' : 'branch';
    const log = await this.#readLog(start, clone.tags);
    const before = this.#stored.length === 0 ? NO_COMMITS : (this.#before ?? null);
    const history = joinHistories(log, { history: before, downloadedAt }, calendars);
    const original = log.checkedOut && (await this.#findRepair(log.checkedOut));
    if (log.checkedOut === null || original === null) return history;
    const { id } = log.checkedOut;
    const listed = commitsIn(history).find((commit) => commit.id === id);
    if (listed !== undefined) return withCommit(history, { ...listed, original });
    return { ...history, removed: [...history.removed, [{ ...log.checkedOut, original }]] };
  }

  /** Returns the code that is graded for a commit; `null` if it cannot be had. */
  async open(
    commit: Commit,
  ): Promise<{ readonly open: OpenSubmission; readonly original?: string } | null> {
    const own = await this.#openInClone(commit);
    const original = commit.original ?? own?.hash;
    const repair = this.#repairs.get(original ?? '');
    if (original && repair) return { open: await this.#openFiles(repair), original };
    if (own !== null) return { open: own };
    const earlier = commitsIn(this.#before ?? NO_COMMITS).find(({ id }) => id === commit.id);
    const stored = earlier && this.#storedCode(earlier);
    return stored ? { open: await this.#openFiles(stored) } : null;
  }

  async #readLog(start: 'branch' | 'checkout', tags: readonly string[]): Promise<GitLog> {
    const [git = ''] = gitFoldersOf(this.#submission);
    try {
      return await this.#opener.desk.reader.do(READ_LOG, { git, start, tags });
    } catch (error) {
      // The reader has given up at its limit of time or memory.
      if (!(error instanceof SubmissionError)) throw error;
      return { branch: [], gap: 'long', checkedOut: null, tagged: [] };
    }
  }

  /** Compares the files of the clone with their commit. If they are a repair, returns the hash of the commit's code. */
  async #findRepair(checkedOut: Commit): Promise<string | null> {
    const [files] = this.#submission.attempts;
    const committed = await this.#openInClone(checkedOut);
    if (files === undefined || committed === null) return null;
    const changed = await this.#openFiles(files);
    if (changed.code.size === 0 || haveSameCode(committed, changed)) return null;
    this.#repairs.set(committed.hash, files);
    return committed.hash;
  }

  async #openInClone({ id }: Commit): Promise<OpenSubmission | null> {
    const [git] = gitFoldersOf(this.#submission);
    if (git === undefined) return null;
    if (!this.#opened.has(id)) {
      const open = await withOpen({ git, commit: id }, this.#opener, async (found) => found);
      this.#opened.set(id, open.problem?.reason === MISSING_OBJECTS ? null : open);
    }
    return this.#opened.get(id) ?? null;
  }

  /** The files stay on the desk until the repository is done. */
  #openFiles(source: Openable): Promise<OpenSubmission> {
    const files = 'files' in source ? { files: source.files } : source;
    return withOpen(files, this.#opener, async (found) => found);
  }

  #storedCode({ code }: Commit): Attempt | undefined {
    return this.#stored.find(({ record }) => record && codeHashOf(record) === code);
  }
}

/** Ignores the ends of lines, because Git on Windows changes them in a checkout. */
function haveSameCode({ code }: OpenSubmission, { code: other }: OpenSubmission): boolean {
  const textOf = (content: Buffer | undefined): string | undefined =>
    content?.toString('latin1').replaceAll('\r', '');
  return (
    code.size === other.size &&
    [...code].every(([name, content]) => textOf(content) === textOf(other.get(name)))
  );
}

function mapCommits(history: History, change: (commit: Commit) => Commit): History {
  const removed = history.removed.map((commits) => commits.map(change));
  return { ...history, branch: history.branch.map(change), removed };
}

function withCommit(history: History, changed: Commit): History {
  return mapCommits(history, (commit) => (commit.id === changed.id ? changed : commit));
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
