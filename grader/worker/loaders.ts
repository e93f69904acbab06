/** The loader for each kind of lab in `run/lab-kinds.ts`: how to load its file, and how to do jobs on it. */
import type { MainFile } from '../run/lab-kinds.ts';
import { type Loader, loaderOf } from './job-handler.ts';
import { loadAnyService } from './load-any-service.ts';
import { loadRaft } from './load-raft.ts';
import { raftJobs } from './raft-jobs.ts';
import { serviceJobs } from './service-jobs.ts';

export const LOADERS: Readonly<Record<MainFile, Loader>> = {
  'raft.ts': loaderOf(loadRaft, raftJobs),
  'kv.ts': loaderOf(loadAnyService, serviceJobs),
};
