import { expect, it } from 'vitest';
import { lab as lab2A } from '../../labs/2A/lab.ts';
import { lab as lab2S } from '../../labs/2S/lab.ts';
import type { Lab } from '../run/lab.ts';
import type { Schedule } from '../run/schedule.ts';
import { type RunResult, resultWithoutRun } from '../run/verdict.ts';
import { judgeSilence, judgeSpentTime } from '../sandbox/process/limits.ts';
import { WorkQueue } from '../sandbox/process/work-queue.ts';
import { type JobReport, type RunJob, reportOf, reportOfLostJob } from './jobs.ts';
import { type JobBudget, LabRuns } from './lab-runs.ts';
import { playJobs } from './scenario-jobs.ts';

const HANG_MS = 7_500;

/** Returns a word for each job: `killed`, `not played` or `passed`. A job that hangs uses up time before it is killed. */
async function outcomes(
  lab: Lab,
  jobs: readonly RunJob[],
  { size, hangs }: { readonly size: number; hangs(job: RunJob): boolean },
): Promise<readonly string[]> {
  const runs = LabRuns.planned({ lab, seedChoice: { firstSeed: 1 } });
  const send = async (job: RunJob, { total }: JobBudget): Promise<JobReport> => {
    if (hangs(job)) total.spend(HANG_MS);
    await Promise.resolve(); // lets the other workers start
    if (total.isSpent) return reportOfLostJob(job, judgeSpentTime(total));
    if (hangs(job)) return reportOfLostJob(job, judgeSilence(null, false));
    return reportOf(job, resultWithoutRun(job, 'passed', ''));
  };
  const queue = new WorkQueue({ size, open: () => null });
  const reports = await queue.all(jobs, (job) => runs.do(job, (budget) => send(job, budget)));
  const word = ({ unfinished, verdict }: RunResult): string => unfinished ?? verdict;
  return reports.map(({ result }) => word(runs.graded(result)));
}

const times = (count: number, word: string): readonly string[] => Array(count).fill(word);

it.each([1, 16])('runs that are left out cost the lab no time, with %d workers', async (size) => {
  const scenarios = lab2A.scenarios.slice(0, 2).map((one) => ({ ...one, seeds: 20 }));
  const jobs = scenarios.flatMap((one) => playJobs(one));
  const hangs = ({ scenario }: RunJob): boolean => scenario === scenarios[0]?.id;
  expect(await outcomes({ ...lab2A, scenarios, basis: [] }, jobs, { size, hangs })).toEqual([
    ...times(3, 'killed'),
    ...times(17, 'not played'),
    ...times(20, 'passed'),
  ]);
});

it('three killed exercises end lab 2S', async () => {
  const jobs = lab2S.scenarios.flatMap((one) => playJobs(one, { seeds: 1 }));
  expect(await outcomes(lab2S, jobs, { size: 1, hangs: () => true })).toEqual([
    ...times(3, 'killed'),
    ...times(jobs.length - 3, 'not played'),
  ]);
});

it('one killed schedule ends the saved schedules', async () => {
  const servers = ['s1'];
  const run = { scenario: 'search', seed: 1, attempt: 1, servers, initial: servers, puppets: [] };
  const schedule: Schedule = { ...run, steps: [] };
  const jobs = ['a.json', 'b.json'].map(
    (scenario): RunJob => ({ kind: 'schedule', scenario, seed: 1, lab: '2A', schedule }),
  );
  const seen = await outcomes(lab2A, jobs, { size: 1, hangs: () => true });
  expect(seen).toEqual(['killed', 'not played']);
});
