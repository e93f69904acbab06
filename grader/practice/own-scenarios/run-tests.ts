/**
 * Runs a student's scenarios on every test subject.
 *
 * A scenario that throws or does not end is set aside and counts for nothing. The number of threads affects neither
 * which scenarios are set aside nor which Raft the report names.
 */

import { Worker } from 'node:worker_threads';
import { defaultJobs } from '../../grade/process/capacity.ts';
import { cannotStart } from '../../grade/process/startup.ts';
import { WorkQueue } from '../../grade/process/work-queue.ts';
import { UnusableFile } from './scenarios.ts';
import type { TestSubject, TestSubjects } from './test-subjects.ts';
import type {
  ScenarioName,
  ScenarioResult,
  ScenarioTask,
  WorkerAnswer,
  WorkerData,
} from './worker-messages.ts';

export interface TestRunOptions {
  readonly subjects: TestSubjects;
  /** The built `grader/practice/own-scenarios/worker.ts`. */
  readonly program: string;
  /** The built file with the student's scenarios. */
  readonly tests: string;
  /** The file from which `tests` was built. Errors name its lines. */
  readonly source: string;
  /** Plays only the scenarios with this text in their ids or names. */
  readonly test?: string;
  /** Describes the runs in which scenarios fail. */
  readonly isDetailed?: boolean;
  /** The number of threads. Default: {@link defaultJobs}. */
  readonly jobs?: number;
  /** A scenario counts as endless if it calls no handler for this many milliseconds. */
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
/** The number of times that the watchdog checks the thread within `silentMs`. */
const LOOKS = 20;

/** @throws {@link UnusableFile} if the file has no scenarios that can be played. */
export async function runStudentTests(options: TestRunOptions): Promise<TestRun> {
  const { subjects, test = '', jobs: size = defaultJobs() } = options;
  const workers = new WorkQueue({
    size,
    open: () => new ScenarioWorker(options),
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

/** A worker thread, which is replaced if it no longer responds. */
class ScenarioWorker {
  readonly #options: TestRunOptions;
  #worker: Worker | null = null;
  /** A counter in shared memory. The thread changes it at each call of a handler, to show that it is alive. */
  #beacon: Int32Array = new Int32Array(1);

  constructor(options: TestRunOptions) {
    this.#options = options;
  }

  /** Starts the thread and returns the scenarios in the file. */
  async open(): Promise<readonly ScenarioName[]> {
    const { tests, source, subjects, program, isDetailed = false } = this.#options;
    const beacon = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
    const bundles = subjects.rafts.map(({ bundle }) => bundle);
    const data: WorkerData = { tests, source, bundles, beacon, isDetailed };
    this.#beacon = new Int32Array(beacon);
    const worker = new Worker(program, { workerData: data, execArgv: ['--enable-source-maps'] });
    this.#worker = worker;
    worker.on('error', () => {}); // #answer handles it
    worker.on('exit', () => {
      if (this.#worker === worker) this.#worker = null;
    });
    const answer = await this.#answer(worker);
    if (typeof answer === 'string') {
      // The thread sets the beacon before it loads the student's file.
      if (this.#beacon[0] === 0)
        throw cannotStart('a worker', program, `it ${answer.split('\n')[0]}`);
      throw new UnusableFile(`it ${answer} while it loads`);
    }
    if (answer.kind === 'unusable') throw new UnusableFile(answer.text);
    if (answer.kind !== 'ready')
      throw new Error('the first answer of a worker must list the scenarios');
    return answer.scenarios;
  }

  async do(task: ScenarioTask): Promise<ScenarioResult> {
    if (this.#worker === null) await this.open();
    const worker = this.#worker;
    if (worker === null) throw new Error('the worker thread has ended');
    worker.postMessage(task);
    const answer = await this.#answer(worker);
    if (typeof answer === 'string') {
      this.close();
      return { kind: 'broken', text: answer };
    }
    if (answer.kind === 'fault') throw new Error(answer.text);
    if (answer.kind !== 'done') throw new Error('the answer to a task must be its result');
    return answer.result;
  }

  close(): void {
    void this.#worker?.terminate();
    this.#worker = null;
  }

  /** Returns the next answer of the thread, or a description of what the thread did instead. */
  #answer(worker: Worker): Promise<WorkerAnswer | string> {
    const { silentMs = SILENT_MS } = this.#options;
    const beacon = this.#beacon;
    return new Promise((done) => {
      let seen = beacon[0];
      let silentLooks = 0;
      const watch = setInterval(() => {
        // The beacon is 0 until the thread has started, which can take long on a busy machine.
        const isSilent = seen === beacon[0] && seen !== 0;
        silentLooks = isSilent ? silentLooks + 1 : 0;
        seen = beacon[0];
        if (silentLooks >= LOOKS) end('does not end');
      }, silentMs / LOOKS);
      const end = (answer: WorkerAnswer | string): void => {
        clearInterval(watch);
        worker.off('message', end).off('error', died).off('exit', died);
        done(answer);
      };
      const died = (cause: unknown): void => {
        end(cause instanceof Error ? `ends its thread: ${cause.message}` : 'ends its thread');
      };
      worker.once('message', end).once('error', died).once('exit', died);
    });
  }
}
