/**
 * The tasks that a reader does for the grading of a class: it reads the history of a repository, opens an upload or a
 * commit, and takes the fingerprints of its code. All parse untrusted files, so they run in the reader's sandbox. `class/intake/reader-tasks.ts` has their types.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DamagedRepository } from '../../class/git/git-folder.ts';
import { Repository } from '../../class/git/repository.ts';
import type { HandedInFile } from '../../class/intake/handed-in.ts';
import { type OpenedFiles, openFiles, unopened } from '../../class/intake/open-files.ts';
import {
  MISSING_OBJECTS,
  OPEN,
  OPEN_COMMIT,
  type OpenOutput,
  type Problem,
  problemData,
  problemFrom,
  READ_LOG,
  TAKE_FINGERPRINTS,
} from '../../class/intake/reader-tasks.ts';
import { UnreadableError } from '../../class/intake/unreadable.ts';
import { fingerprintsOf } from '../../class/similar/fingerprints.ts';
import { fingerprintText } from '../../class/similar/syntax-file.ts';
import { handlerOf, type TaskHandler } from '../../worker/reader/serve.ts';

/**
 * Finds the student's code among the uploaded files, and unpacks archives for that. Returns the code's files in base64,
 * since the reply is JSON, and their hash or the reason why there is no code.
 */
const opening: TaskHandler = handlerOf(
  OPEN,
  async ({ files, folder, skeleton, wanted }, requestFile) => {
    // The reader cannot see the upload. It asks the grader for a file by its index, and the grader copies that file
    // into `folder`, with the index as its name.
    const handedIn = files.map((file, at): HandedInFile => {
      const read = async (): Promise<Buffer> => {
        const problem = await requestFile(at);
        if (problem !== null) throw problemFrom(problem as Problem);
        return readFile(join(folder, `${at}`));
      };
      return { ...file, read };
    });
    return asOutput(await openFiles(async () => handedIn, new Set(skeleton), wanted));
  },
);

function asOutput({ code, problem, ...others }: OpenedFiles): OpenOutput {
  return {
    ...others,
    code: [...code].map(([name, content]) => [name, content.toString('base64')] as const),
    problem: problem === null ? null : problemData(problem),
  };
}

/** The repository of the last task. Its commits share most of their objects. */
let opened: { readonly git: string; readonly repository: Repository } | undefined;

function repositoryAt(git: string): Repository {
  if (opened?.git !== git) opened = { git, repository: new Repository(git) };
  return opened.repository;
}

const logReading: TaskHandler = handlerOf(READ_LOG, async ({ git, ...request }) => {
  try {
    return repositoryAt(git).log(request);
  } catch (error) {
    if (!(error instanceof DamagedRepository)) throw error;
    return { branch: [], gap: 'damaged', checkedOut: null, tagged: [] } as const;
  }
});

const commitOpening: TaskHandler = handlerOf(
  OPEN_COMMIT,
  async ({ git, commit, skeleton, wanted }) => {
    try {
      const files = async () => repositoryAt(git).filesOf(commit);
      return asOutput(await openFiles(files, new Set(skeleton), wanted));
    } catch (error) {
      if (!(error instanceof DamagedRepository)) throw error;
      return asOutput(unopened(new UnreadableError(MISSING_OBJECTS, error.message)));
    }
  },
);

/** Computes the fingerprints of a submission's code: hashes of pieces of it, by which copies are found. */
const fingerprinting: TaskHandler = handlerOf(
  TAKE_FINGERPRINTS,
  async ({ folder, contract, skeleton }) =>
    (await fingerprintsOf(folder, new Set(skeleton), { contract })).map(fingerprintText),
);

export const classHandlers: readonly TaskHandler[] = [
  opening,
  logReading,
  commitOpening,
  fingerprinting,
];
