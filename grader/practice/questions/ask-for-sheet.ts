/** Gets the questions for a student's practice, for `lab --questions` and the lab page. */
import { questionsJob, sheetIn, sheetWithoutRun } from '../../grade/questions/job.ts';
import type { QuestionLab, QuestionSheet } from '../../grade/questions/sheet.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type JobRunner, KilledJob } from '../round/runner.ts';

/**
 * Makes a sheet with new questions, in a worker.
 *
 * @param open - Compiles the code. If that fails, the sheet says why.
 */
export async function askForSheet(
  open: () => Promise<JobRunner>,
  lab: QuestionLab,
): Promise<QuestionSheet> {
  const seed = Math.floor(Math.random() * 2 ** 32);
  const jobs = [questionsJob({ lab, seed, reader: 'student' })];
  try {
    const runner = await open();
    const batch = { lab, jobs, workload: { file: RAFT_FILE, runs: [] } };
    const [report] = await runner.do(batch, true);
    if (report === undefined) throw new Error('a worker did not answer');
    return sheetIn(report);
  } catch (error) {
    if (error instanceof SubmissionError || error instanceof KilledJob)
      return sheetWithoutRun(error.message);
    throw error;
  }
}
