/** Does the grader's jobs in this process, one after another, so that a student can attach a debugger. */
import type { OpenSpecification } from '../../formal/conformance/spec-query.ts';
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import {
  briefFailure,
  describedFailure,
  describeJob,
  gradeOf,
  playJobs,
  type TracedFailure,
} from '../../grade/scenario-jobs.ts';
import type { Lab } from '../../run/lab.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { Failure } from '../../run/report/failures.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { Subject } from '../../run/subject.ts';
import { quietly } from '../console.ts';
import type { JobHandler } from '../job-handler.ts';
import { raftRuns } from '../raft-runs.ts';

/** The number of handler calls between two calls of `alive`. */
const CALLS_PER_SIGN = 16;

export type CallListener = (handler: string, seed: number) => void;

export interface LoadedSubmission {
  readonly folder: string;
  readonly subject: Subject;
  readonly specification: OpenSpecification;
}

/**
 * Does jobs, and discards the submission's output.
 *
 * @param alive - Called before each job and often during it, for a watchdog.
 * @param announce - Called before every handler call.
 */
export function doJobs(
  doJob: JobHandler,
  jobs: readonly RunJob[],
  alive: (seed: number) => void = () => {},
  announce?: CallListener,
): readonly JobReport[] {
  let calls = 0;
  const doOne = (job: RunJob): JobReport => {
    const sign = (): void => alive(job.seed);
    const calling = (_server: number, handler: string): void => {
      announce?.(handler, job.seed);
      if (++calls % CALLS_PER_SIGN === 0) sign();
    };
    sign();
    return doJob(job, { calling, alive: sign, keepTrace() {} });
  };
  return quietly(() => jobs.map(doOne));
}

/** Plays a scenario on a Raft, by default with all its seeds. The scenario need not be one of the lab's own. */
export function playScenario(
  lab: Lab,
  scenario: Scenario,
  { subject, specification }: Omit<LoadedSubmission, 'folder'>,
  seeds = scenario.seeds,
): ScenarioGrade {
  const labs = [{ ...lab, scenarios: [scenario, ...lab.scenarios] }];
  const doJob = raftRuns(subject, { labs, specification });
  return gradeOf(scenario, doJobs(doJob, playJobs(scenario, { seeds })));
}

/** Plays the failed run of a Raft again, and describes it. */
export function describeFailure(
  failure: Failure,
  lab: Lab,
  { folder, subject, specification }: LoadedSubmission,
): TracedFailure {
  const doJob = raftRuns(subject, { labs: [lab], specification });
  const [report] = doJobs(doJob, [describeJob(failure, Number.POSITIVE_INFINITY)]);
  return describedFailure(briefFailure(failure, lab, folder), lab, report);
}
