/** The program of a worker of the lab page that plays a Raft. It does the jobs of `raft-lab lab`. */
import { doLabJob } from '../../round/jobs.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs(RAFT_FILE, (bundle, loader) => {
  const submission = loader.load(bundle.name, bundle);
  return (job, host) => doLabJob(job, submission, host);
});
