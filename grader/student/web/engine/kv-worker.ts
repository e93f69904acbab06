/** The program of a worker of the lab page that plays a service. It loads when lab 3 is opened. */
import { allLabs } from '../../../../labs/optional.ts';
import { loadService } from '../../../grade/sandbox/load-service.ts';
import { loaderOf } from '../../../grade/worker/job-handler.ts';
import { serviceJobs } from '../../../grade/worker/service-jobs.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs('kv.ts', loaderOf(loadService, serviceJobs), allLabs);
