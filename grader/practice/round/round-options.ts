/** The options of a round. They come from the program that runs it, which is `raft-lab lab` or the lab page. */

import type { TracedFailure } from '../../grade/scenario-jobs.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { FailureDetails } from '../../run/report/failure-text.ts';
import type { FlightTraces } from '../../viewer/recorder/flight.ts';
import type { SavedSchedules } from '../../worker/local/saved-schedules.ts';
import type { LabResults } from './results.ts';
import type { Workers } from './runner.ts';

/** Stores pictures of failures, and the runs that searches have found. Later rounds play these runs as tests. */
export interface FailureKeeper {
  /** Returns the failure with the path of its picture, if it has one. */
  withPicture(failure: FailureDetails, traces: FlightTraces): Promise<FailureDetails>;
  /** Saves the run that a search has found as a test. Returns a sentence about that. */
  keep(traced: TracedFailure, folder: string): Promise<string | null>;
  /** Reads the runs that were saved as tests. A browser has none. */
  saved?(folder: string): Promise<SavedSchedules>;
}

export interface RoundOptions {
  readonly workers: Pick<Workers, 'open'>;
  readonly keeper?: FailureKeeper;
  /** The results of the round before, whether it ended or not. */
  readonly before?: LabResults | undefined;
  /** The file that has changed since then. */
  readonly changed?: string | undefined;
  /** Aborts the round, for example when the code changes again. The round then throws the signal's reason. */
  readonly signal: AbortSignal;
  /** See `practice/type-check/type-errors.ts`. Without it, types are not checked. */
  typeErrors?(
    folder: string,
    signal: AbortSignal,
    mains: readonly MainFile[],
  ): Promise<readonly string[]>;
  /** Lets `play` end early, see `stopText`. The other jobs go on until the signal ends them. */
  readonly mayStop?: boolean;
  onResults?(results: LabResults): void;
}
