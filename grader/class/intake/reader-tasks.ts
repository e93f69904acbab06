/** The class-grading tasks for a reader (a sandboxed process): finding a Raft, and fingerprinting it. */
import {
  type ErrorData,
  errorData,
  isRecord,
  isText,
  isTexts,
  parseErrorData,
  type Task,
} from '../../grade/reader-messages.ts';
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
  /** See `OpeningOptions`. */
  readonly coversAllFiles: boolean;
  readonly wanted: WantedWork;
}

/** An {@link UnreadableError} as data. */
export interface Problem extends ErrorData {
  readonly reason: string;
}

type OpenOutput = Pick<
  OpenedFiles,
  'folder' | 'notes' | 'hasUnusedFiles' | 'hasSkippedUpload' | 'hash'
> & {
  /** Names and contents. The contents are in base64. */
  readonly code: readonly (readonly [name: string, content: string])[];
  readonly problem: Problem | null;
};

export const OPEN: Task<OpenInput, OpenOutput> = {
  name: 'open',
  check(output) {
    if (!isRecord(output)) return null;
    const { folder, notes, hasUnusedFiles, hasSkippedUpload, hash, code } = output;
    const problem = output['problem'] === null ? null : parseProblem(output['problem']);
    const isRight =
      isText(folder) &&
      isTexts(notes) &&
      typeof hasUnusedFiles === 'boolean' &&
      typeof hasSkippedUpload === 'boolean' &&
      isText(hash) &&
      Array.isArray(code) &&
      code.every(isCodeFile) &&
      (problem !== null || output['problem'] === null);
    return isRight
      ? { folder, notes, hasUnusedFiles, hasSkippedUpload, hash, code, problem }
      : null;
  },
};

/** Validates a file from the reader. The grader writes it to disk, so its path must stay inside the folder. */
function isCodeFile(file: unknown): file is OpenOutput['code'][number] {
  if (!Array.isArray(file) || file.length !== 2) return false;
  const [name, content] = file;
  // Base64 makes the content a third longer.
  if (!isText(name) || !isText(content, 2 * CODE_MAX)) return false;
  // Only the path is checked, so the size and `read` are placeholders.
  const [checked, ...others] = checkedFiles([{ path: name, size: 0, read: refuse }]);
  return checked !== undefined && others.length === 0 && !name.includes('\\');
}

async function refuse(): Promise<never> {
  throw new Error('only the name counts');
}

function parseProblem(value: unknown): Problem | null {
  const data = parseErrorData(value);
  if (data === null || !isRecord(value)) return null;
  const { reason } = value;
  return isText(reason) ? { ...data, reason } : null;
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
  check: (output) => (isTexts(output, FINGERPRINTS_MAX) ? output : null),
};
