/** A process that plays a student's scenarios, in the sandbox of a class's worker. It is replaced if it ends. */

import * as v from 'valibot';
import { launch } from '../../sandbox/launch/launch.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { BESIDE_HEAP_MB, MEMORY_MB, ProcessorTime } from '../../sandbox/process/limits.ts';
import { cannotStart } from '../../sandbox/process/startup.ts';
import { ABORTED, type ProcessEnd, WatchedProcess } from '../../sandbox/process/watched-process.ts';
import { UnusableFile } from './scenarios.ts';
import {
  LIST_SCENARIOS,
  type ScenarioName,
  type ScenarioResult,
  type ScenarioTask,
  type ScenarioWorkerStart,
  type WorkerAnswer,
  workerAnswer,
} from './worker-messages.ts';

export interface ScenarioWorkerOptions {
  /** The built `worker.ts`. */
  readonly program: string;
  readonly sandbox: SandboxLevel;
  readonly start: Omit<ScenarioWorkerStart, 'token'>;
  /** A scenario counts as endless if it calls no handler in this much processor time, in milliseconds. */
  readonly silentMs: number;
}

export class ScenarioWorker {
  readonly #options: ScenarioWorkerOptions;
  #process: WatchedProcess | null = null;

  constructor(options: ScenarioWorkerOptions) {
    this.#options = options;
  }

  /** Starts the process, and returns the scenarios in the file. */
  async open(): Promise<readonly ScenarioName[]> {
    const { program, sandbox, start, silentMs } = this.#options;
    this.#process = new WatchedProcess({
      launch: launch(sandbox, { program, memoryMb: MEMORY_MB }),
      first: start,
      stdout: 'ignore',
      memoryMb: MEMORY_MB + BESIDE_HEAP_MB,
      silentMs,
    });
    const answer = await this.#ask(LIST_SCENARIOS);
    if (answer.kind === 'listed') return answer.scenarios;
    if (answer.kind === 'unusable') throw new UnusableFile(answer.text);
    if (answer.kind !== 'ended') throw new Error('a worker must first list the scenarios');
    if (answer.why === 'unstarted') throw cannotStart('a worker', program, answer.text);
    throw new UnusableFile(`it ${describeEnd(answer)} while it loads`);
  }

  async do(task: ScenarioTask): Promise<ScenarioResult> {
    if (this.#process === null) await this.open();
    const answer = await this.#ask(task);
    if (answer.kind === 'done') return answer.result;
    if (answer.kind === 'fault') throw new Error(answer.text);
    if (answer.kind !== 'ended') throw new Error('the answer to a task must be its result');
    this.close();
    return { kind: 'broken', text: describeEnd(answer) };
  }

  close(): void {
    this.#process?.kill();
    this.#process = null;
  }

  #ask(request: object): Promise<WorkerAnswer | ProcessEnd> {
    if (this.#process === null) throw new Error('the worker has not been started');
    // Each run has a budget of events, so a scenario that keeps calling handlers needs no time limit.
    return this.#process.ask(request, new ProcessorTime(Number.POSITIVE_INFINITY), (message) => {
      const answer = v.parse(workerAnswer, message);
      return answer.kind === 'alive' ? null : answer;
    });
  }
}

function describeEnd({ why, code }: ProcessEnd): string {
  if (why === 'silent') return 'does not end';
  return why === 'memory' || code === ABORTED ? 'uses up the memory' : 'ends its process';
}
