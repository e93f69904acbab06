/** Plays a saved schedule on a Raft, and describes its failure. */

import type { SuspectOptions } from '../../diagnosis/suspect.ts';
import { searchRules } from '../../formal/conformance/judged-scenario.ts';
import { descriptionOf, type RunDescription, type ScheduleJob } from '../../grade/jobs.ts';
import type { Judged } from '../../run/search/player.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { describeMistake, describeSchedule } from '../describe/describe-run.ts';
import type { JobSignals } from '../job-handler.ts';
import { type RaftContext, shortTraceOf } from '../raft-runs.ts';

export function scheduleJob(
  { labs, subject, specification }: RaftContext,
  job: ScheduleJob,
  { calling, alive }: JobSignals,
): RunDescription {
  const lab = labs.find(({ id }) => id === job.lab);
  if (lab === undefined) throw new Error(`there is no lab ${job.lab}`);
  const { properties, sampledRule } = searchRules(lab, specification);
  // A plain rule is easier to read than the specification, which would also take too long for a liveness check.
  const { healing: _, ...schedule } = job.schedule;
  const options = { specification, labs, alive };
  return (
    failureOf(job, { subject, calling, properties }, options) ??
    failureOf({ ...job, schedule }, { subject, calling, properties: [sampledRule] }, options) ??
    descriptionOf(resultWithoutRun(job, 'passed', ''))
  );
}

function failureOf(
  job: ScheduleJob,
  judged: Judged,
  options: SuspectOptions & Pick<JobSignals, 'alive'>,
): RunDescription | null {
  const { schedule } = job;
  const { steps, events, untimed, ended, output } = describeSchedule(
    schedule,
    judged,
    'The saved run',
  );
  if (ended === null) return null;
  const { server = null, handler = null, rule = null } = ended.blame;
  const result = resultWithoutRun(job, ended.verdict, ended.message);
  const run = recordingOf({ schedule, events, ended });
  return {
    ...descriptionOf({ ...result, server, handler, rule, events: events.length }),
    steps,
    ...describeMistake(run, judged.subject, { ...options, untimed, output }),
    shortTrace: shortTraceOf(run, options.alive),
  };
}
