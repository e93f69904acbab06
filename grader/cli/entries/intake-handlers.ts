/**
 * The tasks that a reader does for the grading of a class: it opens an upload, and takes the fingerprints of its code.
 * Both parse untrusted files, so they run in the reader's sandbox. `class/intake/reader-tasks.ts` has their types.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HandedInFile } from '../../class/intake/handed-in.ts';
import { openFiles } from '../../class/intake/open-files.ts';
import {
  OPEN,
  type Problem,
  problemData,
  problemFrom,
  TAKE_FINGERPRINTS,
} from '../../class/intake/reader-tasks.ts';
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
    const { code, problem, ...others } = await openFiles(
      async () => handedIn,
      new Set(skeleton),
      wanted,
    );
    return {
      ...others,
      code: [...code].map(([name, content]) => [name, content.toString('base64')] as const),
      problem: problem === null ? null : problemData(problem),
    };
  },
);

/** Computes the fingerprints of a submission's code: hashes of pieces of it, by which copies are found. */
const fingerprinting: TaskHandler = handlerOf(
  TAKE_FINGERPRINTS,
  async ({ folder, contract, skeleton }) =>
    (await fingerprintsOf(folder, new Set(skeleton), { contract })).map(fingerprintText),
);

export const classHandlers: readonly TaskHandler[] = [opening, fingerprinting];
