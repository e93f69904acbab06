/** Plays scenarios as tests of vitest, in the kit and in the students' folder. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { labs } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/optional.ts';
import { codeIn } from '../../grade/code.ts';
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { doJobs, type LoadedSubmission } from '../../grade/local/in-process.ts';
import { loadSubmission } from '../../grade/local/load-submission.ts';
import { readModule } from '../../grade/module-file.ts';
import { ModuleJudge } from '../../grade/module-judge.ts';
import {
  briefFailure,
  describedFailure,
  describeJob,
  diagnoseJobs,
  diagnosisOf,
  gradeOf,
  playJobs,
} from '../../grade/scenario-jobs.ts';
import { quietly } from '../../grade/worker/console.ts';
import { raftRuns } from '../../grade/worker/raft-runs.ts';
import {
  fileOf,
  isServiceLab,
  type Lab,
  moduleOf,
  SERVICE_FILE,
  scenarioIn,
  serviceLabs,
} from '../../run/lab.ts';
import { gradeScenario, type ScenarioGrade } from '../../run/points.ts';
import { inFull } from '../../run/report/failure-text.ts';
import { failuresOf } from '../../run/report/failures.ts';
import { briefly, failureReport } from '../../run/report/terminal.ts';
import type { Scenario } from '../../run/scenario.ts';
import { extensionsOf, newestLab } from '../../run/search/newest-lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { BatchHandler } from '../../student/round/batch.ts';
import { LabRound } from '../../student/round/round.ts';
import type { JobRunner } from '../../student/round/runner.ts';
import { usualRaft } from '../places.ts';
import { loadCode } from './lab-code.ts';
import { inWorkers } from './workers.ts';

/** Plays a scenario on a Raft. Returns the report of its failure, or `null` if it passes. */
export function reportOf(
  lab: Lab,
  scenario: Scenario,
  { folder, subject, specification }: LoadedSubmission,
): string | null {
  const doJob = raftRuns(subject, {
    labs: [{ ...lab, scenarios: [scenario, ...lab.scenarios] }],
    specification,
  });
  return reportWith((jobs) => doJobs(doJob, jobs), scenario, { lab, folder });
}

/** Like {@link reportOf}, but in a worker, which stops a module that hangs. The worker ends with this process. */
function workerReports(folder: string): (lab: Lab, scenario: Scenario) => Promise<string | null> {
  const { signal } = new AbortController();
  let runner: Promise<JobRunner> | undefined;
  const open = (): Promise<JobRunner> => {
    runner ??= inWorkers(1).then((workers) => workers.open(folder, signal));
    return runner;
  };
  return async (lab, scenario) => {
    const round = new LabRound(
      { labs: [{ ...lab, scenarios: [scenario] }], earlier: [], folder, isWhole: false, past: [] },
      { workers: { open }, signal },
    );
    await round.play();
    const { problem, next } = round.results;
    if (next === null) return problem;
    if (next.failure === null) return briefly(next.grade);
    return failureReport(inFull(next.failure), (_, text) => text).join('\n');
  };
}

function reportWith(
  run: (jobs: readonly RunJob[]) => readonly JobReport[],
  scenario: Scenario,
  { lab, folder }: { readonly lab: Lab; readonly folder: string },
): string | null {
  const grade = gradeOf(scenario, run(playJobs(scenario)));
  if (grade.failure === null) return null;
  const [failure] = failuresOf([grade]);
  if (failure === undefined) return briefly(grade);
  const [report] = run([describeJob(failure, Number.POSITIVE_INFINITY)]);
  const traced = describedFailure(briefFailure(failure, lab, folder), lab, report);
  const specification = diagnosisOf(run(diagnoseJobs(traced, lab)));
  return failureReport(inFull({ ...traced.details, specification }), (_, text) => text).join('\n');
}

/** The body of a test. It gets the id of a scenario, and vitest's function `skip`. */
export type ScenarioTest = (id: string, skip: (note: string) => void) => Promise<void>;

/**
 * Returns the body of the tests of a lab in the students' folder, see `handout/tools.ts`. It skips a lab that the
 * student has not started, unless `lab --ui` has asked for it.
 */
export function scenarioTest(labId: string): ScenarioTest {
  const asked = process.env['RAFT_LAB_SUBMISSION'];
  const folder = asked ?? usualRaft();
  const lab = allLabs.find(({ id }) => id === labId);
  if (lab !== undefined && moduleOf(lab) !== null)
    return exerciseTest(lab, join(folder, fileOf(lab)), asked !== undefined);
  if (lab !== undefined && isServiceLab(lab)) return serviceTest(lab, folder, asked !== undefined);
  let loading: Promise<LoadedSubmission> | undefined;
  const inWorker = codeIn(folder).isModule ? workerReports(folder) : null;
  return async (id, skip) => {
    const scenario = lab?.scenarios.find((one) => one.id === id);
    if (lab === undefined || scenario === undefined) throw failure(`There is no scenario ${id}.`);
    loading ??= loadSubmission(folder).catch(unloadable(folder));
    const submission = await loading;
    if (asked === undefined && !quietly(() => isBegun(lab, submission))) {
      return skip(`You have not started lab ${lab.id}. To play it: npx raft-lab lab ${lab.id}`);
    }
    // Lets vitest report the previous test.
    await setImmediate();
    const report = await (inWorker ?? reportOf)(lab, scenario, submission);
    if (report !== null) throw failure(report);
  };
}

function isBegun(lab: Lab, raft: LoadedSubmission): boolean {
  if (labs.includes(lab)) return labs.indexOf(lab) <= labs.indexOf(newestLab(labs, raft));
  return extensionsOf(raft).some((feature) => feature === lab.features?.at(-1));
}

/**
 * The body of the tests of a lab that judges a TLA+ module. The judge's process ends with this one.
 *
 * @param isAsked - False skips the exercises that the student has not started.
 */
export function exerciseTest(lab: Lab, file: string, isAsked: boolean): ScenarioTest {
  const judge = new ModuleJudge();
  return async (id, skip) => {
    const scenario = lab.scenarios.find((one) => one.id === id);
    if (scenario === undefined) throw failure(`There is no scenario ${id}.`);
    const module = await readModule(dirname(file), basename(file));
    const { result: run, steps } = await judge.judge(module, scenario, { record: true });
    if (run.verdict === 'passed') return;
    if (!isAsked && (run.verdict === 'not written yet' || !existsSync(file))) {
      return skip(`You have not started ${id}. To judge it: npx raft-lab lab ${lab.id}`);
    }
    const details = { scenario: gradeScenario(scenario, [run]), run, steps, replay: null };
    throw failure(failureReport(details, (_, text) => text).join('\n'));
  };
}

/**
 * The body of the tests of a lab that plays a service.
 *
 * @param isAsked - False skips a lab that the student has not started. The labs share their handlers, so a later lab
 *   counts as started when its first scenario passes with all seeds.
 */
export function serviceTest(lab: Lab, folder: string, isAsked: boolean): ScenarioTest {
  let loading: Promise<BatchHandler> | undefined;
  let first: ScenarioGrade | undefined;
  return async (id, skip) => {
    const notStarted = `You have not started lab ${lab.id}. To play it: npx raft-lab lab ${lab.id}`;
    if (!isAsked && !codeIn(folder, SERVICE_FILE).exists) return skip(notStarted);
    loading ??= loadCode(folder, [SERVICE_FILE]).catch(unloadable(folder));
    const code = await loading;
    // Lets vitest report the previous test.
    await setImmediate();
    const run = (jobs: readonly RunJob[]): readonly JobReport[] => code({ lab: lab.id, jobs });
    const scenario = scenarioIn([lab], id);
    if (!isAsked) {
      const [basic = scenario] = lab.scenarios;
      first ??= gradeOf(basic, run(playJobs(basic)));
      const { verdict } = first;
      const isFirstLab = lab === serviceLabs(allLabs)[0];
      if (isFirstLab ? verdict === 'not written yet' : verdict !== 'passed')
        return skip(notStarted);
    }
    const report = reportWith(run, scenario, { lab, folder });
    if (report !== null) throw failure(report);
  };
}

function unloadable(folder: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof SubmissionError)) throw error;
    throw failure(`${folder} cannot be loaded. ${error.message}`);
  };
}

/** An error without the frames of the minified grader. Vitest prints equal errors once. */
function failure(text: string): Error {
  return Object.assign(new Error(text), { stack: `Error: ${text.split('\n')[0]}` });
}
