/** Does the jobs of a round on a Raft that is already in this process. */

import { allRaftLabs as labs } from '../../mutants/labs.ts';
import { type BatchHandler, batchHandler } from '../../practice/round/batch.ts';
import type { JobRunner } from '../../practice/round/runner.ts';
import type { LoadedSubmission } from '../../worker/local/in-process.ts';
import { raftJobs } from '../../worker/raft-jobs.ts';
import { localRunner } from './workers.ts';

export function batchHandlerOn({ subject, specification }: LoadedSubmission): BatchHandler {
  return batchHandler((setting) => raftJobs(subject, setting), { labs, specification });
}

export function runnerOn(submission: LoadedSubmission, signal: AbortSignal): JobRunner {
  return localRunner(batchHandlerOn(submission), signal);
}
