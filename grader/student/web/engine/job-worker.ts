/** The program of a worker of the lab page that plays a Raft. */
import { labs } from '../../../../labs/index.ts';
import { load } from '../../../grade/sandbox/load.ts';
import { loaderOf } from '../../../grade/worker/job-handler.ts';
import { raftRuns } from '../../../grade/worker/raft-runs.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs('raft.ts', loaderOf(load, raftRuns), labs);
