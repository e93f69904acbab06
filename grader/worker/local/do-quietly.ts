/** Gives a job to a handler in this process. */
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { quietly } from '../console.ts';
import type { JobHandler, JobSignals } from '../job-handler.ts';

/** Does one job, and discards the submission's output. */
export function doQuietly(
  doJob: JobHandler,
  job: RunJob,
  signals: Partial<JobSignals> = {},
): JobReport {
  return quietly(() => doJob(job, { calling() {}, alive() {}, keepTrace() {}, ...signals }));
}
