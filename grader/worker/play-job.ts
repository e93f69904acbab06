/** The job that plays one run of a Raft. It needs none of the code for reports, which the lab page loads later. */
import { type JudgedScenario, judged } from '../formal/conformance/judged-scenario.ts';
import type { JobOf, JobReport } from '../grade/jobs.ts';
import { checkDeterminism } from '../run/determinism.ts';
import { labWith, scenarioIn } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { Subject } from '../run/subject.ts';
import type { RunResult } from '../run/verdict.ts';
import type { JobSetting, JobSignals } from './job-handler.ts';
import { RunCache } from './run-cache.ts';

export interface RaftContext extends Omit<JobSetting, 'raft'> {
  readonly subject: Subject;
}

export const runCache = new RunCache<RunResult>();

export function playJob(
  context: RaftContext,
  job: JobOf<'play'>,
  { calling }: JobSignals,
): JobReport {
  const { subject } = context;
  const { seed, checkDeterminism: record } = job;
  const played = play({ ...judgedIn(context, job), seed, subject, record, calling });
  const result = checkDeterminism(played, subject, { calling });
  if (job.cachesRun) runCache.add(subject, result, played);
  return { kind: 'played', result };
}

/** Returns the scenario of a job, with the rules that judge its runs. */
export function judgedIn(
  { labs, specification }: RaftContext,
  job: { readonly scenario: string; readonly skipsSearch?: boolean },
): JudgedScenario {
  const scenario = scenarioIn(labs, job.scenario);
  const { search: _, ...withoutSearch } = scenario;
  return judged(
    labWith(labs, job.scenario),
    job.skipsSearch ? withoutSearch : scenario,
    specification,
  );
}
