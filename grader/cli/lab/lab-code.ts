/** One version of a student's code in the process that plays it: the Raft, the service, or both. */
import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import * as library from '../../../labs/scenario-api.ts';
import type { LoadedSubmission } from '../../grade/local/in-process.ts';
import { loadSubmission } from '../../grade/local/load-submission.ts';
import { playSavedSchedules } from '../../grade/local/saved-schedules.ts';
import { withScripts } from '../../grade/private/load.ts';
import { doLabJob, type JobHost, type LabJob, type LabJobs } from '../../round/jobs.ts';
import { doServiceJob, loadLabService } from '../../round/service-jobs.ts';
import { type MainFile, RAFT_FILE, SERVICE_FILE, serviceLabs } from '../../run/lab.ts';
import { bundle } from '../../sandbox/bundle.ts';
import type { LoadedService } from '../../sandbox/load-service.ts';

export interface LabCode {
  readonly folder: string;
  readonly raft?: LoadedSubmission | undefined;
  readonly service?: LoadedService | undefined;
}

/** @throws SubmissionError with a message for the student. */
export async function loadCode(folder: string, mains: readonly MainFile[]): Promise<LabCode> {
  const raft = mains.includes(RAFT_FILE) ? await loadSubmission(folder) : undefined;
  if (!mains.includes(SERVICE_FILE)) return { folder, raft };
  return { folder, raft, service: loadLabService(await bundle(folder, { main: SERVICE_FILE })) };
}

/** @param alive - See {@link JobHost}. */
export async function doJob<Kind extends keyof LabJobs>(
  job: LabJob<Kind>,
  { folder, raft, service }: LabCode,
  alive = (): void => {},
): Promise<LabJobs[Kind][1]> {
  const isService = serviceLabs(allLabs).some(({ id }) => id === job.lab);
  if (isService && service !== undefined) {
    const code = { folder, subject: service, raft: job.onOwnRaft ? raft?.subject : undefined };
    return doServiceJob(job, code, { alive });
  }
  if (raft === undefined) throw new Error(`the code of lab ${job.lab} is not loaded`);
  const labsWith: JobHost['labsWith'] = (scripts) => withScripts(labs, scripts, library);
  return doLabJob(job, raft, { labsWith, playSaved: playSavedSchedules, alive });
}
