/** Opens a submission in a reader (a sandboxed process), and writes its Raft to a temporary folder. */
import { copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Programs } from '../../grade/build.ts';
import { readerOf } from '../../grade/bundle-task.ts';
import type { FileProvider, Reader } from '../../grade/reader-process.ts';
import { temporaryFolder } from '../../process/cleanup.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { SandboxLevel } from '../../sandbox/level.ts';
import type { HandedInFile } from './handed-in.ts';
import { type OpenedFiles, problemOf, unopened } from './open-files.ts';
import { OPEN, problemData, problemFrom } from './reader-tasks.ts';
import type { Attempt, ClassSubmission } from './submissions.ts';
import { UnreadableError } from './unreadable.ts';

/** The options for opening a submission. */
export interface OpeningOptions {
  readonly programs: Programs;
  readonly sandbox: SandboxLevel;
  /** See `findRaft`. */
  readonly skeleton: ReadonlySet<string>;
  /** Computes the hash as version 0.1.0 did, see old-hash.ts. */
  readonly hasOldHash?: boolean;
}

export interface OpenSubmission extends OpenedFiles {
  /** A temporary folder with the Raft and nothing else. */
  readonly path: string;
  /** A reader that may read this folder. */
  readonly reader: Reader;
}

/** Returns a hash that covers the code of every attempt. */
export async function hashOf(
  { attempts }: ClassSubmission,
  opener: OpeningOptions,
): Promise<string> {
  const hashes: string[] = [];
  for (const attempt of attempts.length === 0 ? [null] : attempts) {
    hashes.push(await withOpen(attempt, opener, async ({ hash }) => hash));
  }
  return hashes.join('-');
}

/**
 * Searches an attempt for a Raft. Its files and the reader exist until `use` is done.
 *
 * @param attempt - `null` if nothing was handed in.
 */
export async function withOpen<T>(
  attempt: Pick<Attempt, 'files'> | null,
  { skeleton, hasOldHash = false, ...options }: OpeningOptions,
  use: (submission: OpenSubmission) => Promise<T>,
): Promise<T> {
  const folder = temporaryFolder();
  const reader = readerOf(folder, options);
  const path = join(folder, 'raft');
  try {
    await mkdir(path);
    return await use({
      ...(await open(attempt, { reader, path, skeleton, hasOldHash })),
      path,
      reader,
    });
  } finally {
    reader.close();
    // On Windows, a killed reader keeps its files open for a moment.
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function open(
  attempt: Pick<Attempt, 'files'> | null,
  one: Pick<OpenSubmission, 'path' | 'reader'> &
    Required<Pick<OpeningOptions, 'skeleton' | 'hasOldHash'>>,
): Promise<OpenedFiles> {
  const { path: to, reader, skeleton } = one;
  const folder = dirname(to);
  try {
    if (attempt === null) throw new UnreadableError(NOTHING, 'nothing was handed in.');
    const all = await attempt.files();
    const files = all.map(({ path, size }) => ({ path, size }));
    const input = { files, folder, skeleton: [...skeleton], hasOldHash: one.hasOldHash };
    const { problem, ...others } = await reader.do(OPEN, input, providerOf(all, folder));
    const code = new Map<string, Buffer>();
    for (const [name, content] of others.code) {
      const bytes = Buffer.from(content, 'base64');
      code.set(name, bytes);
      await writeOnce(join(to, name), bytes);
    }
    return { ...others, code, problem: problem === null ? null : problemFrom(problem) };
  } catch (error) {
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
const TOO_MUCH = 'files that take too long to read';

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
      return null;
    } catch (error) {
      return problemData(problemOf(error));
    }
  };
}
