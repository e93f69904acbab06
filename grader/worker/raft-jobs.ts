/**
 * Answers every kind of job for a Raft. `grade/jobs.ts` says what each job asks for. This file passes `play`,
 * `describe`, `diagnose` and `locate` on to `raft-runs.ts`.
 */
import { excusing } from '../checkers/property.ts';
import { type JobOf, type JobReport, NOTHING_EXPLAINED } from '../grade/jobs.ts';
import { shortLines } from '../grade/report-limits.ts';
import { scenarioIn } from '../run/lab.ts';
import { play } from '../run/play.ts';
import { newestLab } from '../run/search/newest-lab.ts';
import type { Subject } from '../run/subject.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import { toLines } from '../trace/file.ts';
import { readRecording } from '../trace/lines.ts';
import { quietly } from './console.ts';
import { answerQuestionsJob } from './describe/ask-questions.ts';
import { explainRun } from './describe/explain-run.ts';
import { inOwnLanguage } from './in-go.ts';
import type { JobHandler, JobSetting, JobWatch } from './job-handler.ts';
import { mixed } from './mixed.ts';
import { judgedIn, type RaftContext } from './play-job.ts';
import { raftRuns } from './raft-runs.ts';
import { scheduleJob } from './reproduce/play-schedule.ts';
import { replayRun } from './reproduce/replay-run.ts';
import { Searching } from './reproduce/searching.ts';

/** Returns the job handler for a submission's Raft. If the setting has another Raft, the two share each cluster. */
export function raftJobs(own: Subject, { raft, ...setting }: JobSetting): JobHandler {
  const subject = raft === undefined ? own : mixed(own, raft);
  const context = { ...setting, subject };
  const doRun = raftRuns(subject, setting);
  let searching: Searching | undefined;
  return inOwnLanguage({ raft: own }, (job, watch) => {
    switch (job.kind) {
      case 'record':
        return recordJob(context, job, watch);
      case 'explain':
        return explainJob(context, job, watch);
      case 'survey': {
        const { id } = quietly(() => newestLab(setting.labs, { subject, calling: watch.calling }));
        return { kind: 'surveyed', result: resultWithoutRun(job, 'passed', ''), lab: id };
      }
      case 'questions':
        return answerQuestionsJob(context, job, watch);
      case 'schedule':
        return scheduleJob(context, job, watch);
      case 'replay': {
        const { isSame, lines } = replayRun(readRecording(job.trace), subject, watch.calling);
        const result = resultWithoutRun(job, 'passed', '');
        return { kind: 'replayed', result, isSame, lines: shortLines(lines) };
      }
      case 'search':
        // A job for the same part continues the search of the previous job.
        if (searching?.part !== job.part) searching = new Searching(job, context, watch);
        return searching.do(job, watch);
      default:
        return doRun(job, watch);
    }
  });
}

/** Plays a run again, and keeps its trace until the grader fetches it. */
function recordJob(
  context: RaftContext,
  job: JobOf<'record'>,
  { calling, keepTrace }: JobWatch,
): JobReport {
  const { subject } = context;
  const result = play({
    ...judgedIn(context, job),
    seed: job.seed,
    subject,
    record: true,
    calling,
    excuse: job.excused && excusing(job.excused),
  });
  const { run, events = [] } = result.recording ?? {};
  keepTrace(run === undefined ? [] : toLines(run, events, result));
  return { kind: 'recorded', result: { ...result, recording: null } };
}

/** Plays a run without judging it, and compares it with the specification. */
function explainJob(
  context: RaftContext,
  job: JobOf<'explain'>,
  { calling, alive }: JobWatch,
): JobReport {
  const { labs, subject, specification } = context;
  const scenario = scenarioIn(labs, job.scenario);
  const spec = specification();
  if (spec === null) throw new Error(`cannot explain ${job.scenario}`);
  // A search needs its rules to choose the run.
  const rules = scenario.search ? judgedIn(context, job) : { properties: [] };
  const { recording, ...result } = play({
    ...rules,
    scenario,
    seed: job.seed,
    subject,
    record: true,
    calling,
  });
  const run = recording === null ? NOTHING_EXPLAINED : explainRun(spec, recording, { labs, alive });
  const forbidden = shortLines(run.forbidden);
  return { kind: 'explained', result: { ...result, recording: null }, ...run, forbidden };
}
