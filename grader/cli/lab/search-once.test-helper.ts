import { expect } from 'vitest';
import type { JobReport } from '../../grade/jobs.ts';
import { describeJob, gradeOf, playJobs } from '../../grade/scenario-jobs.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { selectByName } from '../common/selection.ts';
import { countingRunner } from './runner.test-helper.ts';

/** Expects that the cached run of a lab's search gives the report of a new search, with fewer handler calls. Returns that report. */
export async function expectOneSearch(folder: string, lab: string): Promise<JobReport | undefined> {
  const [selected = expect.fail('no lab')] = selectByName(lab);
  const scenario = selected.scenarios.find(({ search }) => search) ?? expect.fail('no search');
  const counted = await countingRunner(folder, selected);
  const { reports } = counted(playJobs(scenario, { checksDeterminism: true }));
  const [failed = expect.fail('the search passes')] = failuresOf([gradeOf(scenario, reports)]);
  const jobs = [describeJob(failed, Infinity)];
  const [cached, again] = [counted(jobs), counted(jobs)];
  expect(cached.reports).toEqual(again.reports);
  expect(cached.calls).toBeLessThan(again.calls);
  return cached.reports[0];
}
