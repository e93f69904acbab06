/** The program of a worker of the lab page that plays a service. It loads when lab 3 is opened. */
import { allLabs } from '../../../labs/optional.ts';
import { loadService } from '../../sandbox/load/load-service.ts';
import { loaderOf } from '../../worker/job-handler.ts';
import { serviceJobs } from '../../worker/service-jobs.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs('kv.ts', loaderOf(loadService, serviceJobs), allLabs);
