/** The files that a round of `raft-lab lab` writes and reads: the picture of its failure, and the run that a search has found. */

import { plainly } from '../../base/text/visible.ts';
import type { TracedFailure } from '../../grade/scenario-jobs.ts';
import type { FailureKeeper } from '../../practice/round/round-options.ts';
import { nameFor, readSavedSchedules, saveSchedule } from '../../worker/local/saved-schedules.ts';
import { withPicture } from '../common/picture.ts';

export const inFiles: FailureKeeper = { withPicture, keep, saved: readSavedSchedules };

/** Saves the run that a search has found as a test, and says so. */
async function keep({ finding, details }: TracedFailure, folder: string): Promise<string | null> {
  if (finding === undefined) return null;
  try {
    const file = await saveSchedule(folder, nameFor(details.run), finding);
    return plainly(`The run is in ${file}. From now on, it runs first.`);
  } catch (error) {
    // Errors of the file system have a code. The folder may be read-only.
    if (!(error instanceof Error && 'code' in error)) throw error;
    return `The run cannot be saved as a test: ${plainly(error.message)}`;
  }
}
