/** Does the jobs of a round on code that is in this process. */

import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { allRaftLabs as labs } from '../../mutants/labs.ts';
import type { JobRunner } from '../../practice/round/runner.ts';
import { type Lab, mainFilesOf, RAFT_FILE } from '../../run/lab.ts';
import type { JobHandler } from '../../worker/job-handler.ts';
import { doQuietly } from '../../worker/local/do-quietly.ts';
import type { LoadedSubmission } from '../../worker/local/in-process.ts';
import { raftJobs } from '../../worker/raft-jobs.ts';
import { loadMains } from './lab-code.ts';
import { localRunner } from './workers.ts';

export function handlerOn({ subject, specification }: LoadedSubmission): JobHandler {
  return raftJobs(subject, { labs, specification });
}

export function runnerOn(submission: LoadedSubmission, signal: AbortSignal): JobRunner {
  return localRunner(new Map([[RAFT_FILE, handlerOn(submission)]]), signal);
}

type CountingRunner = (jobs: readonly RunJob[]) => { reports: readonly JobReport[]; calls: number };

/** Does jobs of a lab, and counts the calls of handlers. */
export async function countingRunner(folder: string, lab: Lab): Promise<CountingRunner> {
  const [doJob] = (await loadMains(folder, mainFilesOf([lab]))).values();
  if (doJob === undefined) throw new Error(`lab ${lab.id} has no code`);
  return (jobs) => {
    let calls = 0;
    const reports = jobs.map((job) => doQuietly(doJob, job, { calling: () => calls++ }));
    return { reports, calls };
  };
}
