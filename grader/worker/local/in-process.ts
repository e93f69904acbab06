/** Does the grader's jobs in this process, one after another, so that a student can attach a debugger. */
import type { OpenSpecification } from '../../formal/conformance/spec-query.ts';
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
import { raftRuns } from '../raft-runs.ts';
import { doQuietly } from './do-quietly.ts';

export interface LoadedSubmission {
  readonly folder: string;
  readonly subject: Subject;
  readonly specification: OpenSpecification;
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
  const reports = playJobs(scenario, { seeds }).map((job) => doQuietly(doJob, job));
  return gradeOf(scenario, reports);
}

/** Plays the failed run of a Raft again, and describes it. */
export function describeFailure(
  failure: Failure,
  lab: Lab,
  { folder, subject, specification }: LoadedSubmission,
): TracedFailure {
  const doJob = raftRuns(subject, { labs: [lab], specification });
  const report = doQuietly(doJob, describeJob(failure, Number.POSITIVE_INFINITY));
  return describedFailure(briefFailure(failure, lab, folder), lab, report);
}
