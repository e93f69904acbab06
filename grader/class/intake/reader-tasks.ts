/** The class-grading tasks for a reader (a sandboxed process): reading a history, finding a Raft, and fingerprinting it. */

import * as v from 'valibot';
import { fieldsOf, listOf, textUpTo } from '../../grade/message-schemas.ts';
import {
  ERROR_FIELDS,
  type ErrorData,
  errorData,
  NOTES,
  SHORT_TEXT,
  type Task,
} from '../../grade/reader-messages.ts';
import type { DatedCommit } from '../commits/history.ts';
import type { WantedWork } from './find-work.ts';
import { checkedFiles, type HandedInFile } from './handed-in.ts';
import { CODE_MAX } from './imported-files.ts';
import type { OpenedFiles } from './open-files.ts';
import { UnreadableError } from './unreadable.ts';

interface OpenInput {
  /** All files in the submission. The reader requests the ones that it needs by index. */
  readonly files: readonly Pick<HandedInFile, 'path' | 'size'>[];
  /** The folder to which requested files are copied, each named after its index. */
  readonly folder: string;
  /** See `findRaft`. */
  readonly skeleton: readonly string[];
  readonly wanted: WantedWork;
}

/** An {@link UnreadableError} as data. */
export interface Problem extends ErrorData {
  readonly reason: string;
}

export type OpenOutput = Pick<
  OpenedFiles,
  'folder' | 'notes' | 'hasUnusedFiles' | 'hasSkippedUpload' | 'hash'
> & {
  /** Names and contents. The contents are in base64. */
  readonly code: readonly (readonly [name: string, content: string])[];
  readonly problem: Problem | null;
};

/** The name of a file, and its content in base64, which makes it a third longer. */
const codeFile = v.strictTuple([
  v.pipe(SHORT_TEXT, v.check(staysInFolder)),
  textUpTo(2 * CODE_MAX),
]);

export const OPEN: Task<OpenInput, OpenOutput> = {
  name: 'open',
  output: fieldsOf({
    folder: SHORT_TEXT,
    notes: NOTES,
    hasUnusedFiles: v.boolean(),
    hasSkippedUpload: v.boolean(),
    hash: SHORT_TEXT,
    code: v.array(codeFile),
    problem: v.nullable(fieldsOf({ ...ERROR_FIELDS, reason: SHORT_TEXT })),
  }),
};

interface OpenCommitInput extends Pick<OpenInput, 'skeleton' | 'wanted'> {
  /** The `.git` folder. */
  readonly git: string;
  readonly commit: string;
}

/** Like {@link OPEN}, for the files of a commit. */
export const OPEN_COMMIT: Task<OpenCommitInput, OpenOutput> = {
  name: 'open commit',
  output: OPEN.output,
};

/** The `reason` of the problem with a commit whose files the clone lacks. */
export const MISSING_OBJECTS = 'a damaged repository';

export interface LogRequest {
  /** The `.git` folder. */
  readonly git: string;
  /** The newest commit: that of the default branch, or the one that is checked out. */
  readonly start: 'branch' | 'checkout';
  readonly tags: readonly string[];
}

export interface GitLog {
  /** The start and its first parents, newest first. */
  readonly branch: readonly DatedCommit[];
  /** The reason why `branch` ends before the first commit, see `Gap`. */
  readonly gap: 'shallow' | 'damaged' | 'long' | null;
  readonly checkedOut: DatedCommit | null;
  /** The commits of those tags that the clone has. */
  readonly tagged: readonly DatedCommit[];
}

/** The maximum number of commits that are read, from the newest. */
export const COMMITS_MAX = 20_000;

const datedCommit = fieldsOf({
  id: v.pipe(v.string(), v.regex(/^[\da-f]{40,64}$/)),
  time: v.pipe(v.string(), v.isoTimestamp()),
});

export const READ_LOG: Task<LogRequest, GitLog> = {
  name: 'read log',
  output: fieldsOf({
    branch: listOf(datedCommit, COMMITS_MAX),
    gap: v.nullable(v.picklist(['shallow', 'damaged', 'long'])),
    checkedOut: v.nullable(datedCommit),
    tagged: listOf(datedCommit, COMMITS_MAX),
  }),
};

/** Checks the name of a file from the reader. The grader writes the file to disk, so it must stay inside the folder. */
function staysInFolder(name: string): boolean {
  // Only the path is checked, so the size and `read` are placeholders.
  const [checked, ...others] = checkedFiles([{ path: name, size: 0, read: refuse }]);
  return checked !== undefined && others.length === 0 && !name.includes('\\');
}

async function refuse(): Promise<never> {
  throw new Error('only the name counts');
}

export function problemData(error: UnreadableError): Problem {
  return { ...errorData(error), reason: error.reason };
}

export function problemFrom({ reason, text, where, verdict }: Problem): UnreadableError {
  return new UnreadableError(reason, text, where, verdict);
}

interface FingerprintsInput {
  readonly folder: string;
  /** See `contractFolder`. */
  readonly contract: string;
  /** See `skeletonRuns`. */
  readonly skeleton: readonly string[];
}

/** The maximum number of fingerprints. The largest submission has fewer. */
const FINGERPRINTS_MAX = 100_000;

/** Returns the lines of syntax.txt. */
export const TAKE_FINGERPRINTS: Task<FingerprintsInput, readonly string[]> = {
  name: 'take fingerprints',
  output: listOf(SHORT_TEXT, FINGERPRINTS_MAX),
};
