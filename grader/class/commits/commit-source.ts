/**
 * Reads the history of a repository in a reader, and opens its commits.
 *
 * The code of a commit comes from one of three places: the clone, the instructor's repair in its files, or the results
 * of the earlier download. Those have the repairs, and the commits that a forced push has removed.
 */
import { join } from 'node:path';
import { SubmissionError } from '../../run/submission-error.ts';
import {
  type Openable,
  type OpeningOptions,
  type OpenSubmission,
  withDesk,
  withOpen,
} from '../intake/open-submission.ts';
import { type GitLog, MISSING_OBJECTS, READ_LOG } from '../intake/reader-tasks.ts';
import type { Attempt, ClassSubmission } from '../intake/submissions.ts';
import { codeHashOf } from '../uploads/upload-history.ts';
import type { Calendar } from './calendar.ts';
import {
  type Commit,
  commitsIn,
  type History,
  isUsable,
  mapCommits,
  withCommit,
} from './history.ts';
import { type DownloadTimes, joinHistories, NO_COMMITS, withoutOutcome } from './known-commits.ts';

/** Options with a reader that may read the `.git` folder. */
type RepositoryOpener = OpeningOptions & Required<Pick<OpeningOptions, 'desk'>>;

/** Starts a reader for a repository. The opened commits exist until `use` is done. */
export function withCommitSource<T>(
  submission: ClassSubmission,
  opener: OpeningOptions,
  use: (source: CommitSource) => Promise<T>,
): Promise<T> {
  const folders = gitFoldersOf(submission);
  return withDesk(
    opener,
    (desk) => use(new CommitSource(submission, { ...opener, desk })),
    folders,
  );
}

function gitFoldersOf({ clone }: ClassSubmission): readonly string[] {
  return clone === undefined ? [] : [join(clone.path, '.git')];
}

class CommitSource {
  readonly #submission: ClassSubmission;
  readonly #opener: RepositoryOpener;
  /** The attempts of the earlier grading, and its history. */
  readonly #stored: readonly Attempt[];
  readonly #before: History | undefined;
  /** The repaired code, by its `original`. A repair holds for each commit with that code. */
  readonly #repairs = new Map<string, Openable>();
  readonly #opened = new Map<string, OpenSubmission | null>();

  constructor(submission: ClassSubmission, opener: RepositoryOpener) {
    const { isEarlier, attempts, storedAttempts = [] } = submission;
    this.#submission = submission;
    this.#opener = opener;
    this.#stored = isEarlier ? attempts : storedAttempts;
    const before = this.#stored.at(-1)?.record?.history;
    const isUndone = submission.isReverted && submission.clone !== undefined;
    this.#before = before && isUndone ? mapCommits(before, withoutRepair) : before;
    for (const commit of commitsIn(this.#before ?? NO_COMMITS)) {
      const repair = this.#storedCode(commit);
      if (commit.original && repair) this.#repairs.set(commit.original, repair);
    }
  }

  async readHistory(calendars: readonly Calendar[], times: DownloadTimes): Promise<History> {
    const { clone, storedAttempts } = this.#submission;
    if (clone === undefined) return this.#storedHistory();
    // Without a due date, the files count as they are, even if the instructor has checked out an older commit.
    const start = calendars.every(({ lastState }) => lastState === 'only') ? 'checkout' : 'branch';
    const log = await this.#readLog(start, clone.tags);
    const hadNoCommits = storedAttempts?.every(({ isEmptyRepository }) => isEmptyRepository);
    const before = this.#before ?? (hadNoCommits ? NO_COMMITS : null);
    const history = joinHistories(log, before, { ...times, calendars });
    const { checkedOut } = log;
    if (checkedOut === null) return history;
    const original = await this.#findRepair(checkedOut);
    const listed = commitsIn(history).find(({ id }) => id === checkedOut.id);
    if (original === null) return listed ? history : { ...history, hasOtherCheckout: true };
    if (listed !== undefined) return withCommit(history, { ...listed, original });
    return { ...history, removed: [...history.removed, [{ ...checkedOut, original }]] };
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

  /**
   * Returns the history of a repository that the download lacks. It leaves out the commits that do not load, unless the
   * results have their code.
   */
  #storedHistory(): History {
    const { branch, ...others } = this.#before ?? NO_COMMITS;
    const canCount = (commit: Commit): boolean =>
      commit.outcome === undefined || isUsable(commit) || this.#storedCode(commit) !== undefined;
    return mapCommits({ ...others, branch: branch.filter(canCount) }, withoutOutcome);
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

  /** Compares the files of the clone with their commit. If they are a repair, returns its `original`. */
  async #findRepair(checkedOut: Commit): Promise<string | null> {
    const [files] = this.#submission.attempts;
    const committed = await this.#openInClone(checkedOut);
    if (files === undefined || committed === null) return null;
    const changed = await this.#openFiles(files);
    if (changed.code.size === 0 || haveSameCode(committed, changed)) return null;
    // Commits without a Raft can have the same hash and different files. And a student can add a file to the checkout
    // only, with a submodule or a link to a link. It must not get the time of an earlier commit.
    const hasNewFile = [...changed.code.keys()].some((name) => !committed.code.has(name));
    const original = committed.problem === null && !hasNewFile ? committed.hash : checkedOut.id;
    this.#repairs.set(original, files);
    return original;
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

function withoutRepair({ original, ...commit }: Commit): Commit {
  return original === undefined ? commit : withoutOutcome(commit);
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
