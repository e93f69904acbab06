/** The labs of a job with private scenarios, in the process that does the job. */
import { labs } from '../../../labs/index.ts';
import * as library from '../../../labs/scenario-api.ts';
import { withScripts } from '../../grade/private/load.ts';
import type { JobHost } from '../../round/jobs.ts';

export const labsWith: NonNullable<JobHost['labsWith']> = (scripts) =>
  withScripts(labs, scripts, library);
