/**
 * Opens a submission in a reader (a sandboxed process), and writes its Raft to a temporary folder.
 *
 * The reader can read only that folder. It gets a list of the submission's files, and asks for copies of those that it
 * needs. A reader together with its folder is called a desk.
 */
import {
  chmod,
  copyFile,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Programs } from '../../grade/build.ts';
import { readerOf } from '../../grade/bundle-task.ts';
import type { FileProvider, Reader } from '../../grade/reader-process.ts';
import { type Lab, otherFilesOf, raftLabs } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { skippedNote, UNTOUCHED } from './find-raft.ts';
import type { HandedInFile } from './handed-in.ts';
import { type OpenedFiles, problemOf, unopened } from './open-files.ts';
import { OPEN, OPEN_COMMIT, type OpenOutput, problemData, problemFrom } from './reader-tasks.ts';
import type { Attempt, ClassSubmission } from './submissions.ts';
import { UnreadableError } from './unreadable.ts';

/** The options for opening a submission. */
export interface OpeningOptions {
  readonly programs: Programs;
  readonly sandbox: SandboxLevel;
  /** The checksums of the skeleton's files. */
  readonly skeleton: ReadonlySet<string>;
  /** The path of the main file to grade, if there are several Rafts. */
  readonly chosen?: string | undefined;
  /** The labs to grade. They decide which parts are searched for. By default, only a Raft is. */
  readonly labs?: readonly Lab[];
  /** A reader for several submissions, which saves its start. By default, each submission gets its own. */
  readonly desk?: ReaderDesk;
}

/** A reader, and the temporary folder that it may read. */
interface ReaderDesk {
  readonly reader: Reader;
  readonly folder: string;
}

export interface OpenSubmission extends OpenedFiles {
  /** If the attempt has no Raft, the earlier one that the Raft is from. */
  readonly fallback?: Attempt;
  /** A temporary folder with the parts that are graded, and nothing else. */
  readonly path: string;
  /** A reader that may read this folder. */
  readonly reader: Reader;
}

/** Returns a hash that covers the code of every attempt. */
export async function hashOf(
  { attempts }: Pick<ClassSubmission, 'attempts'>,
  opener: OpeningOptions,
): Promise<string> {
  const hashes: string[] = [];
  // The attempt `null` stands for a student who handed in nothing.
  for (const attempt of attempts.length === 0 ? [null] : attempts) {
    hashes.push(await withOpen(attempt, opener, async ({ hash }) => hash));
  }
  return hashes.join('-');
}

/** A commit in a `.git` folder that the reader may read. */
interface CommitPlace {
  readonly git: string;
  readonly commit: string;
  readonly before?: never;
}

/** An attempt, just files, or a commit. */
export type Openable = Pick<Attempt, 'files' | 'before' | 'isEmptyRepository'> | CommitPlace;

/**
 * Searches an attempt for a Raft. If it has none, searches the attempts before it. The files and the reader exist until
 * `use` is done.
 *
 * @param attempt - `null` if nothing was handed in.
 */
export async function withOpen<T>(
  attempt: Openable | null,
  options: OpeningOptions,
  use: (submission: OpenSubmission) => Promise<T>,
): Promise<T> {
  const { desk, skeleton, chosen, labs = [] } = options;
  if (desk === undefined) {
    return withDesk(options, (newDesk) => withOpen(attempt, { ...options, desk: newDesk }, use));
  }
  const { reader } = desk;
  const openOne = async (one: Openable | null): Promise<OpenSubmission> => {
    const path = join(await mkdtemp(join(desk.folder, 'attempt-')), 'raft');
    await mkdir(path);
    const opened = await open(one, { reader, path, skeleton, chosen, labs });
    return { ...opened, path, reader };
  };
  const last = await openOne(attempt);
  const problem = lackOf(last);
  if (problem === null) return use(last);
  for (const one of attempt?.before ?? []) {
    const earlier = await openOne(one);
    if (lackOf(earlier) === null) {
      const notes = [...earlier.notes, skippedNote(problem)];
      // The hash covers both, so that a regrade notices the later upload.
      return use({
        ...earlier,
        hash: `${earlier.hash}+${last.hash}`,
        notes,
        fallback: one,
      });
    }
    await remove(dirname(earlier.path));
  }
  return use(last);
}

/**
 * Returns the reason why an attempt has no work of the student's own, or `null` if it has some. A service or a TLA+
 * module is enough, even without a Raft.
 */
function lackOf({ problem, notes, code }: OpenedFiles): string | null {
  if (problem !== null) return code.size > 0 ? null : problem.message;
  return notes.includes(UNTOUCHED) ? 'it is the unchanged skeleton.' : null;
}

/**
 * Starts a reader in a new temporary folder. Both exist until `use` is done.
 *
 * @param gitFolders - The histories that the reader may read too.
 */
export async function withDesk<T>(
  options: OpeningOptions,
  use: (desk: ReaderDesk) => Promise<T>,
  gitFolders: readonly string[] = [],
): Promise<T> {
  const folder = temporaryFolder();
  const reader = readerOf(folder, options, gitFolders);
  try {
    return await use({ reader, folder });
  } finally {
    reader.close();
    await remove(folder);
  }
}

/** Removes the files of the submissions that were opened so far. */
export async function emptyDesk({ folder }: ReaderDesk): Promise<void> {
  for (const name of await readdir(folder)) await remove(join(folder, name));
}

function remove(folder: string): Promise<void> {
  // On Windows, a killed reader keeps its files open for a moment.
  return rm(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** Lets the reader find the work in an attempt, and writes the code that it returns into the folder `path`. */
async function open(
  attempt: Openable | null,
  options: Pick<OpenSubmission, 'path' | 'reader'> &
    Required<Pick<OpeningOptions, 'skeleton' | 'chosen' | 'labs'>>,
): Promise<OpenedFiles> {
  const { path: to, reader, skeleton, chosen, labs } = options;
  const folder = dirname(to);
  try {
    if (attempt === null) throw new UnreadableError(NOTHING, 'nothing was handed in.');
    if ('files' in attempt && attempt.isEmptyRepository)
      throw new UnreadableError(EMPTY_REPOSITORY, 'the repository has no commit.');
    const parts = otherFilesOf(labs);
    const wanted = {
      hasRaft: parts.length === 0 || raftLabs(labs).length > 0,
      chosen,
      others: parts,
    };
    const search = { skeleton: [...skeleton], wanted };
    const searchFiles = (all: readonly HandedInFile[]): Promise<OpenOutput> => {
      const files = all.map(({ path, size }) => ({ path, size }));
      return reader.do(OPEN, { ...search, files, folder }, providerOf(all, folder));
    };
    const { problem, ...others } =
      'files' in attempt
        ? await searchFiles(await attempt.files())
        : await reader.do(OPEN_COMMIT, { ...search, git: attempt.git, commit: attempt.commit });
    const code = new Map<string, Buffer>();
    for (const [name, content] of others.code) {
      const bytes = Buffer.from(content, 'base64');
      code.set(name, bytes);
      await writeOnce(join(to, name), bytes);
    }
    return { ...others, code, problem: problem === null ? null : problemFrom(problem) };
  } catch (error) {
    // Any other `SubmissionError` means that the reader gave up, for example at its limit of time or memory.
    const isRefused = error instanceof SubmissionError && !(error instanceof UnreadableError);
    return unopened(isRefused ? new UnreadableError(TOO_MUCH, error.text) : problemOf(error));
  }
}

/**
 * Writes a new file. A Raft can import one file as `./Log.ts` and as `./log.ts`. On Windows and macOS, the second name
 * then exists already.
 */
export async function writeOnce(path: string, content: Buffer): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content, { flag: 'wx' }).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST' || !content.equals(await readFile(path))) throw error;
  });
}

/** The `unreadable` reason for people on the class list who handed in nothing. */
export const NOTHING = 'nothing handed in';
/** The `unreadable` reason for a repository to which nobody has pushed. */
export const EMPTY_REPOSITORY = 'an empty repository';
/** The `unreadable` reason for a submission on which the reader exceeded a limit. */
export const TOO_MUCH = 'files that take too long to read';

/** The maximum size of all files that a reader gets, in bytes. They are copied to the temporary folder. */
const PROVIDED_MAX = 400_000_000;

/** Returns a function that copies a file into the folder. The copy is named after the file's index. */
function providerOf(files: readonly HandedInFile[], folder: string): FileProvider {
  let bytes = 0;
  return async (at) => {
    const file = files[at];
    if (file === undefined) throw new Error(`there is no file ${at}`);
    const to = join(folder, `${at}`);
    try {
      bytes += file.size;
      if (bytes > PROVIDED_MAX) {
        const text = `the files are larger than ${PROVIDED_MAX / 1e6} MB. Hand in only your Raft.`;
        throw new UnreadableError('files that are too large', text);
      }
      if (file.place === undefined) await writeFile(to, await file.read());
      else await copyFile(file.place, to);
      // A copy has the permissions of its original, which can lock out the reader.
      await chmod(to, 0o600);
      return null;
    } catch (error) {
      return problemData(problemOf(error));
    }
  };
}
