/**
 * The TLA+ module that a student hands in for lab 2S, during a grading.
 *
 * A session treats it like a Raft, through the interface `GradedWork`. But nothing is bundled or simulated: each job
 * judges one exercise, in the process of a `ModuleJudge`.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Lab, scenarioIn } from '../run/lab.ts';
import type { RunResult } from '../run/verdict.ts';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import type { JobReport, RunDescription, RunJob } from './jobs.ts';
import { readModule, type StudentModule } from './module-file.ts';
import { ModuleJudge } from './module-judge.ts';
import type { GradedWork, WorkSource } from './played-code.ts';

export class JudgedModule implements GradedWork {
  readonly pool = null;
  readonly broken = null;
  readonly notes = [];
  readonly #source: WorkSource;
  readonly #labs: readonly Lab[];
  readonly #judge: ModuleJudge;
  /** It is read once, so that all exercises judge the same text. */
  #module: Promise<StudentModule> | undefined;

  constructor(source: WorkSource, labs: readonly Lab[], sandbox: SandboxLevel) {
    this.#source = source;
    this.#labs = labs;
    this.#judge = new ModuleJudge({ sandbox });
  }

  async do({ kind, scenario, seed }: RunJob): Promise<RunDescription> {
    this.#module ??= this.#read();
    const options = { seed, record: kind !== 'play' };
    return this.#judge.judge(await this.#module, scenarioIn(this.#labs, scenario), options);
  }

  resultOf({ result }: JobReport): RunResult {
    return result;
  }

  async record(...[run, take]: Parameters<GradedWork['record']>): Promise<void> {
    const { trace } = await this.do({ kind: 'record', ...run });
    if (trace !== null) await take(trace);
  }

  close(): void {
    this.#judge.close();
  }

  /** Reads the module. If it is missing because the whole submission could not be read, it returns that error. */
  async #read(): Promise<StudentModule> {
    const { folder, file, unreadable } = this.#source;
    const isLost = unreadable !== undefined && !existsSync(join(folder, file));
    return isLost ? unreadable : readModule(folder, file);
  }
}
