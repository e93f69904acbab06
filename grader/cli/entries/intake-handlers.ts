/** The code that a reader runs for the tasks of `reader-tasks.ts`. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { oldHashOf } from '../../class/intake/compat/old-hash.ts';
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

const opening: TaskHandler = handlerOf(
  OPEN,
  async ({ files, folder, skeleton, hasOldHash, wanted }, requestFile) => {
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
    const oldHash = hasOldHash ? await oldHashOf(handedIn) : null;
    return {
      ...others,
      hash: oldHash ?? others.hash,
      code: [...code].map(([name, content]) => [name, content.toString('base64')] as const),
      problem: problem === null ? null : problemData(problem),
    };
  },
);

const fingerprinting: TaskHandler = handlerOf(
  TAKE_FINGERPRINTS,
  async ({ folder, contract, skeleton }) =>
    (await fingerprintsOf(folder, new Set(skeleton), { contract })).map(fingerprintText),
);

export const classHandlers: readonly TaskHandler[] = [opening, fingerprinting];
