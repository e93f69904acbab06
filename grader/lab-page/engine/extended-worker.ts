/** The program of a worker of the lab page that also has labs 2F to 2H. Only these labs load it. */

import { lab as lab2F } from '../../../labs/2F/lab.ts';
import { lab as lab2G } from '../../../labs/2G/lab.ts';
import { lab as lab2H } from '../../../labs/2H/lab.ts';
import { labs } from '../../../labs/index.ts';
import { load } from '../../sandbox/load/load.ts';
import { loaderOf } from '../../worker/job-handler.ts';
import { raftRuns } from '../../worker/raft-runs.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs('raft.ts', loaderOf(load, raftRuns), [...labs, lab2F, lab2G, lab2H]);
