/** The program of a worker of the lab page that plays a Raft, describes its failures, and asks questions on it. */
import { labs } from '../../../labs/index.ts';
import type { Subject } from '../../run/subject.ts';
import { load } from '../../sandbox/load/load.ts';
import { answerQuestionsJob } from '../../worker/describe/ask-questions.ts';
import { type JobHandler, type JobSetting, loaderOf } from '../../worker/job-handler.ts';
import { raftRuns } from '../../worker/raft-runs.ts';
import { serveJobs } from './serve-jobs.ts';

function runsAndQuestions(subject: Subject, setting: JobSetting): JobHandler {
  const doRun = raftRuns(subject, setting);
  return (job, watch) =>
    job.kind === 'questions'
      ? answerQuestionsJob({ ...setting, subject }, job, watch)
      : doRun(job, watch);
}

serveJobs('raft.ts', loaderOf(load, runsAndQuestions), labs);
