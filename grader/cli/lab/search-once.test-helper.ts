import { expect } from 'vitest';
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { describeJob, gradeOf, playJobs } from '../../grade/scenario-jobs.ts';
import { mainFilesOf } from '../../run/lab.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { selectByName } from '../common/selection.ts';
import { loadCode } from './lab-code.ts';

/** Expects that the kept run of a lab's search gives the report of a new search, with fewer handler calls. Returns that report. */
export async function expectOneSearch(folder: string, lab: string): Promise<JobReport | undefined> {
  const labs = selectByName(lab);
  const scenario = labs[0]?.scenarios.find(({ search }) => search) ?? expect.fail('no search');
  const doBatch = await loadCode(folder, mainFilesOf(labs));
  const counted = (jobs: readonly RunJob[]): { reports: readonly JobReport[]; calls: number } => {
    let calls = 0;
    return { reports: doBatch({ lab, jobs }, undefined, () => calls++), calls };
  };
  const { reports } = counted(playJobs(scenario, { checksDeterminism: true }));
  const [failed = expect.fail('the search passes')] = failuresOf([gradeOf(scenario, reports)]);
  const jobs = [describeJob(failed, Infinity)];
  const [kept, again] = [counted(jobs), counted(jobs)];
  expect(kept.reports).toEqual(again.reports);
  expect(kept.calls).toBeLessThan(again.calls);
  return kept.reports[0];
}
