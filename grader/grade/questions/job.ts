/** The job that asks a worker for a sheet, and the sheet in its report. */
import type { JobOf, JobReport } from '../jobs.ts';
import { fitted } from './schema.ts';
import type { QuestionSheet, SheetOrder } from './sheet.ts';

export function questionsJob(order: SheetOrder): JobOf<'questions'> {
  return { ...order, kind: 'questions', scenario: 'questions' };
}

/** Returns the sheet of a report. If the code did not compile, or its worker was killed, the sheet says so. */
export function sheetIn(report: JobReport): QuestionSheet {
  if (report.kind !== 'questioned') throw new Error('a worker did not make a sheet');
  return report.sheet ?? sheetWithoutRun(report.result.text);
}

/** @param problem - The reason why the code does not run. */
export function sheetWithoutRun(problem: string): QuestionSheet {
  const shortfall = fitted(`This Raft gives no questions, because it does not run: ${problem}`);
  return { questions: [], shortfall };
}
