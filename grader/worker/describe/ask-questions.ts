/** Answers the job `questions`, see `diagnosis/questions/sheet.ts`. */
import { makeSheet } from '../../diagnosis/questions/sheet.ts';
import type { JobOf, JobReport } from '../../grade/jobs.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { quietly } from '../console.ts';
import type { JobSignals } from '../job-handler.ts';
import type { RaftContext } from '../play-job.ts';

export function answerQuestionsJob(
  { labs, subject }: RaftContext,
  job: JobOf<'questions'>,
  { calling }: JobSignals,
): JobReport {
  const lab = labs.find(({ id }) => id === job.lab);
  if (lab === undefined) throw new Error(`there is no lab ${job.lab}`);
  const sheet = quietly(() => makeSheet({ subject, properties: lab.properties, calling }, job));
  return { kind: 'questioned', result: resultWithoutRun(job, 'passed', ''), sheet };
}
