/** The program of a worker of the lab page that plays a service. It loads when lab 3 is opened. */
import { doServiceJob, loadLabService } from '../../round/service-jobs.ts';
import { SERVICE_FILE } from '../../run/lab.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs(SERVICE_FILE, (bundle, loader) => {
  loader.restoreBuiltIns();
  const submission = { folder: bundle.name, subject: loader.ticking(loadLabService(bundle)) };
  return (job, host) => doServiceJob(job, submission, host);
});
