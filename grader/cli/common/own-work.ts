/** Keeps apart the two uses of a clone's `skeleton/`: somebody's own work, and the start that students get. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { changedStubs, wholeSkeleton } from '../../publish/handout/kit-files.ts';
import { IS_PACKAGE } from '../../publish/handout/prebuilt.ts';
import { ROOT } from '../../sandbox/root.ts';
import { UsageError } from '../command-line.ts';
import { RAFT_LAB } from '../places.ts';

/** The files of the kit's skeleton that somebody has worked on. That of the package was checked when it was built. */
export async function workInSkeleton(): Promise<readonly string[]> {
  return IS_PACKAGE ? [] : changedStubs(await wholeSkeleton());
}

/** Must precede everything that is built for students. */
export async function refuseWorkInSkeleton(): Promise<void> {
  const changed = await workInSkeleton();
  if (changed.length === 0) return;
  throw new UsageError(
    `Nothing was written, because students would get the code that you have added to the kit's skeleton: ${changed.join(', ')}.\n` +
      'Use a new clone, or set your work aside: git stash --include-untracked -- skeleton\n' +
      'If students are meant to get these changes, record them: npx vitest run grader/publish/handout/skeleton.test.ts --update',
  );
}

/** Returns advice for a learner who is about to begin in a clone, where `npm test` does not test their code. */
export async function adviceToInit(folder: string): Promise<string | null> {
  const isInClone = existsSync(RAFT_LAB) && resolve(folder) === join(ROOT, 'skeleton');
  if (!isInClone || (await workInSkeleton()).length > 0) return null;
  return 'Do the labs in a folder of your own: npx raft-lab init ../my-labs';
}
