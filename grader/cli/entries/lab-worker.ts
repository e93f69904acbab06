/** The entry point of a process that plays scenarios for `raft-lab lab`. */
import { serveLabJobs } from '../lab/serve-jobs.ts';

void serveLabJobs();
