/** Plays a saved schedule on a Raft, and describes its failure. */

import { shortened } from '../../base/text/shortened.ts';
import type { SuspectOptions } from '../../diagnosis/suspect.ts';
import { searchRules } from '../../formal/conformance/judged-scenario.ts';
import { descriptionOf, type RunDescription, type ScheduleJob } from '../../grade/jobs.ts';
import type { Judged } from '../../run/search/player.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { describeMistake, describeSchedule } from '../describe/describe-run.ts';
import type { JobSignals } from '../job-handler.ts';
import type { RaftContext } from '../play-job.ts';
import { shortTraceOf } from '../raft-runs.ts';

/**
 * Plays a schedule up to twice: first under the lab's properties, and if it passes, under the specification. The
 * properties go first, because their reports are easier to read.
 */
export function scheduleJob(
  { labs, subject, specification }: RaftContext,
  job: ScheduleJob,
  { calling, alive }: JobSignals,
): RunDescription {
  const lab = labs.find(({ id }) => id === job.lab);
  if (lab === undefined) throw new Error(`there is no lab ${job.lab}`);
  const { properties, sampledRule } = searchRules(lab, specification);
  // The second play leaves out the liveness check (`healing`), which is too long to compare with the specification.
  const { healing: _, ...schedule } = job.schedule;
  const options = { specification, labs, lab, alive };
  return (
    playAndDescribe(job, { subject, calling, properties }, options) ??
    playAndDescribe(
      { ...job, schedule },
      { subject, calling, properties: [sampledRule] },
      options,
    ) ??
    descriptionOf(resultWithoutRun(job, 'passed', ''))
  );
}

/** Plays the schedule under the rules of `judged`, and describes its failure; `null` if it passes. */
function playAndDescribe(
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
  const result = resultWithoutRun(job, ended.verdict, shortened(ended.message));
  const run = recordingOf({ schedule, events, ended });
  return {
    ...descriptionOf({ ...result, server, handler, rule, events: events.length }),
    steps,
    ...describeMistake(run, judged.subject, { ...options, untimed, output }),
    shortTrace: shortTraceOf(run, options.alive),
  };
}
