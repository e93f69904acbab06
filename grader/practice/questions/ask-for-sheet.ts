/** Gets the questions for a student's practice, for `lab --questions` and the lab page. */
import { LabRuns } from '../../grade/lab-runs.ts';
import { questionsJob, sheetIn, sheetWithoutRun } from '../../grade/questions/job.ts';
import type { QuestionLab, QuestionSheet } from '../../grade/questions/sheet.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { timeLimits } from '../../sandbox/process/limits.ts';
import type { JobRunner } from '../round/runner.ts';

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
  const job = questionsJob({ lab, seed, reader: 'student' });
  try {
    const runner = await open();
    const runs = new LabRuns(timeLimits([], Boolean(runner.modules?.length)));
    return sheetIn(await runner.do({ job, lab: { id: lab }, runs }));
  } catch (error) {
    if (error instanceof SubmissionError) return sheetWithoutRun(error.message);
    throw error;
  }
}
