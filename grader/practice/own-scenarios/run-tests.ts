/**
 * Runs a student's scenarios on every test subject.
 *
 * A scenario that throws or does not end is set aside and counts for nothing. The number of workers affects neither
 * which scenarios are set aside nor which Raft the report names.
 */

import type { PrivateScript } from '../../run/private-script.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { WorkQueue } from '../../sandbox/process/work-queue.ts';
import { ScenarioWorker } from './scenario-worker.ts';
import { UnusableFile } from './scenarios.ts';
import type { TestSubject, TestSubjects } from './test-subjects.ts';
import type { ScenarioName, ScenarioResult, ScenarioTask } from './worker-messages.ts';

export interface TestRunOptions {
  readonly subjects: TestSubjects;
  /** The built `grader/practice/own-scenarios/worker.ts`. */
  readonly program: string;
  /** The result of `compileScenarios`. */
  readonly script: PrivateScript;
  readonly sandbox: SandboxLevel;
  /** Plays only the scenarios with this text in their ids or names. */
  readonly test?: string;
  /** Describes the runs in which scenarios fail. */
  readonly isDetailed?: boolean;
  /** The number of workers. Default: {@link defaultJobs}. */
  readonly jobs?: number;
  /** A scenario counts as endless if it calls no handler in this much processor time, in milliseconds. */
  readonly silentMs?: number;
}

/** A scenario with a bug of its own. */
export interface SetAside extends ScenarioName {
  /** Describes the error or the endless loop. */
  readonly text: string;
  /** The id of the first Raft, in the order of the subjects, on which this happened. */
  readonly raft: string;
}

/** A scenario that failed on a Raft. */
export type Rejection = { readonly scenario: ScenarioName } & Omit<
  Extract<ScenarioResult, { kind: 'rejects' }>,
  'kind'
>;

export interface TestRun {
  readonly scenarios: readonly ScenarioName[];
  readonly setAside: readonly SetAside[];
  /** In the order of the subjects. */
  readonly rafts: readonly TestedSubject[];
}

/** A test subject and the scenarios that reject it, excluding scenarios that were set aside. */
export interface TestedSubject {
  readonly raft: TestSubject;
  readonly rejections: readonly Rejection[];
}

/** The default `silentMs`: a hundred times longer than any handler of a test subject takes. */
const SILENT_MS = 20_000;

/** @throws {@link UnusableFile} if the file has no scenarios that can be played. */
export async function runStudentTests(options: TestRunOptions): Promise<TestRun> {
  const { subjects, program, script, sandbox, test = '', jobs: size = defaultJobs() } = options;
  const { isDetailed = false, silentMs = SILENT_MS } = options;
  const start = { script, bundles: subjects.rafts.map(({ bundle }) => bundle), isDetailed };
  const workers = new WorkQueue({
    size,
    open: () => new ScenarioWorker({ program, sandbox, start, silentMs }),
    close: (worker) => worker.close(),
  });
  try {
    const scenarios = await workers.run((worker) => worker.open());
    // An id selects only itself: T.1 does not select T.10.
    const exact = scenarios.filter(({ id }) => id === test);
    const chosen =
      exact.length > 0 ? exact : scenarios.filter(({ id, name }) => `${id} ${name}`.includes(test));
    if (chosen.length === 0) throw new UnusableFile(`no scenario has "${test}" in its name`);
    return testRunOf(subjects, chosen, await playAll(subjects, { scenarios, chosen }, workers));
  } finally {
    await workers.close();
  }
}

interface Played {
  readonly scenario: ScenarioName;
  readonly raft: TestSubject;
  readonly result: ScenarioResult;
}

/** Plays each scenario on each Raft. A scenario with a bug is not played on the remaining Rafts. */
async function playAll(
  { rafts }: TestSubjects,
  { scenarios, chosen }: Record<'scenarios' | 'chosen', readonly ScenarioName[]>,
  workers: WorkQueue<ScenarioWorker>,
): Promise<readonly Played[]> {
  const places = chosen.map((scenario) => scenarios.indexOf(scenario));
  const tasks = places.flatMap((scenario) => rafts.map((_, raft) => ({ scenario, raft })));
  const broken = new Set<number>();
  const play = async (task: ScenarioTask, worker: ScenarioWorker): Promise<readonly Played[]> => {
    const [scenario, raft] = [scenarios[task.scenario], rafts[task.raft]];
    if (scenario === undefined || raft === undefined || broken.has(task.scenario)) return [];
    const result = endlessIsBroken(await worker.do(task), raft);
    if (result.kind === 'broken') broken.add(task.scenario);
    return [{ scenario, raft, result }];
  };
  return (await Promise.all(workers.map(tasks, play))).flat();
}

/** Treats a scenario as endless if it exhausts the event or message budget on a correct Raft. */
function endlessIsBroken(result: ScenarioResult, { kind }: TestSubject): ScenarioResult {
  const endless = result.kind === 'rejects' && result.verdict === 'out of budget';
  if (!endless || kind === 'wrong') return result;
  return { kind: 'broken', text: `does not end: ${result.text}` };
}

function testRunOf(
  subjects: TestSubjects,
  scenarios: readonly ScenarioName[],
  played: readonly Played[],
): TestRun {
  const setAside = scenarios.flatMap((scenario) => {
    const found = played.find((one) => one.scenario === scenario && one.result.kind === 'broken');
    if (found?.result.kind !== 'broken') return [];
    return [{ ...scenario, text: found.result.text, raft: found.raft.id }];
  });
  const rejections = played.flatMap(({ scenario, raft, result }) => {
    if (result.kind !== 'rejects' || setAside.some(({ id }) => id === scenario.id)) return [];
    const { kind: _, ...rejection } = result;
    return [{ raft, rejection: { scenario, ...rejection } }];
  });
  const rafts = subjects.rafts.map((raft) => {
    const own = rejections.filter((one) => one.raft === raft);
    return { raft, rejections: own.map(({ rejection }) => rejection) };
  });
  return { scenarios, setAside, rafts };
}
