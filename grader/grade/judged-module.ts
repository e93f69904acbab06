/**
 * The TLA+ module that a student hands in for lab 2S, during a grading.
 *
 * A session treats it like a Raft, through the interface `GradedWork`. But nothing is bundled or simulated: each job
 * judges one exercise, in the process of a `ModuleJudge`.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Lab, labWith, scenarioIn } from '../run/lab.ts';
import type { SeedChoice } from '../run/seeds.ts';
import type { RunResult } from '../run/verdict.ts';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import type { JobReport, RunJob } from './jobs.ts';
import { LabRuns } from './lab-runs.ts';
import { readModule, type StudentModule } from './module-file.ts';
import { ModuleJudge } from './module-judge.ts';
import type { GradedWork, WorkSource } from './played-code.ts';

interface GradedLabs {
  readonly labs: readonly Lab[];
  readonly seedChoice: SeedChoice;
}

export class JudgedModule implements GradedWork {
  readonly pool = null;
  readonly broken = null;
  readonly notes = [];
  readonly #source: WorkSource;
  readonly #graded: GradedLabs;
  readonly #labRuns = new Map<Lab, LabRuns>();
  readonly #judge: ModuleJudge;
  /** It is read once, so that all exercises judge the same text. */
  #module: Promise<StudentModule> | undefined;

  constructor(source: WorkSource, graded: GradedLabs, sandbox: SandboxLevel) {
    this.#source = source;
    this.#graded = graded;
    this.#judge = new ModuleJudge(sandbox);
  }

  async do(job: RunJob): Promise<JobReport> {
    this.#module ??= this.#read();
    const module = await this.#module;
    const scenario = scenarioIn(this.#graded.labs, job.scenario);
    return this.#judge.judge({ job, module, scenario, runs: this.#runsOf(job.scenario) });
  }

  resultOf({ result }: JobReport): RunResult {
    return this.#runsOf(result.scenario).graded(result);
  }

  async record(...[run, take]: Parameters<GradedWork['record']>): Promise<void> {
    const report = await this.do({ kind: 'record', ...run });
    if (report.kind === 'described' && report.trace !== null) await take(report.trace);
  }

  close(): void {
    this.#judge.close();
  }

  #runsOf(scenario: string): LabRuns {
    const { labs, seedChoice } = this.#graded;
    const lab = labWith(labs, scenario);
    const runs = this.#labRuns.get(lab) ?? LabRuns.planned({ lab, seedChoice });
    this.#labRuns.set(lab, runs);
    return runs;
  }

  /** Reads the module. If it is missing because the whole submission could not be read, it returns that error. */
  async #read(): Promise<StudentModule> {
    const { folder, file, unreadable } = this.#source;
    const isLost = unreadable !== undefined && !existsSync(join(folder, file));
    return isLost ? unreadable : readModule(folder, file);
  }
}
