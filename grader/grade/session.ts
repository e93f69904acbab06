/** Grades one submission: every scenario with its seeds, on all cores. */

import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { judged } from '../conformance/judged-scenario.ts';
import { compiledOnce } from '../conformance/spec-query.ts';
import { checkSpecification } from '../conformance/spec-source.ts';
import { defaultJobs } from '../process/capacity.ts';
import {
  fileOf,
  type Lab,
  type MainFile,
  mainFilesOf,
  moduleOf,
  privateScriptsOf,
  RAFT_FILE,
} from '../run/lab.ts';
import {
  type Grade,
  gradeAll,
  gradeLab,
  gradeScenario,
  type ScenarioGrade,
  skipIfBasisFailed,
} from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import { type SeedChoice, seedsOf } from '../run/seeds.ts';
import type { SubmissionError } from '../run/submission-error.ts';
import type { RunResult } from '../run/verdict.ts';
import type { Bundle, Edit } from '../sandbox/bundle.ts';
import { atLeast, DEFAULT_LEVEL, type SandboxLevel } from '../sandbox/level.ts';
import type { Programs } from './build.ts';
import { readerOf } from './bundle-task.ts';
import type { ExplainedRun, JobReport, ReplayedRun, RunDescription, RunJob } from './jobs.ts';
import { readModule, type StudentModule } from './module-file.ts';
import { ModuleJudge } from './module-judge.ts';
import { PlayedCode } from './played-code.ts';
import { Pool } from './pool.ts';
import { blameScenario } from './private/places.ts';
import type { Reader } from './reader-process.ts';
import { verifyPass } from './verify-pass.ts';

export interface SessionOptions {
  /** The folder with the files that the labs judge, such as `raft.ts`. */
  readonly folder: string;
  /** Its name in reports; the folder's name by default. */
  readonly name?: string;
  /** An error that already occurred while reading the files. Every run of the Raft then fails with it. */
  readonly unreadable?: SubmissionError;
  /** Changes to its files, for mutants. The labs must then all judge the same file. */
  readonly edits?: readonly Edit[];
  /** Another Raft that runs on every second server, see `mixed.ts`. */
  readonly beside?: Bundle;
  /** {@link DEFAULT_LEVEL} by default. */
  readonly sandbox?: SandboxLevel;
  readonly programs: Programs;
  /** A reader for the folder. The session closes it. By default, the session starts one. */
  readonly reader?: Reader;
  /** The labs to grade, each with only the scenarios to grade. */
  readonly labs: readonly Lab[];
  readonly seedChoice: SeedChoice;
  /** The number of processes; {@link defaultJobs} by default. */
  readonly jobs?: number;
  /** The heap limit of each process, in megabytes. */
  readonly memoryMb?: number;
  /** The processor time for each run, in milliseconds; {@link PROCESSOR_MS} by default. */
  readonly runMs?: number;
  /** Called after each scenario, in the order of the labs. */
  onScenario?(lab: Lab, grade: ScenarioGrade): void;
}

/** In about one scenario in ten, the grader verifies a passed run. */
const VERIFY_ONE_IN = 10;

/** The processor time for a run, and for everything else, in milliseconds. The reference needs 20 ms for a run. */
const PROCESSOR_MS = { run: 300, other: 60_000 } as const;

/** One run, explained in terms of the specification. */
export interface SeedExplanation extends ExplainedRun {
  readonly result: RunResult;
}

/** Grades one submission and describes its runs. */
export class Session {
  readonly #options: SessionOptions;
  readonly #reader: Reader;
  /** The bundles that the labs play, by their main files. */
  readonly #code: ReadonlyMap<string, PlayedCode>;
  readonly #judge: ModuleJudge;
  /** The modules by their file names. Each is read once, so that all exercises judge the same text. */
  readonly #modules = new Map<string, Promise<StudentModule>>();
  readonly name: string;
  /** Remarks for the student about the files. */
  readonly notes: readonly string[];

  private constructor(
    options: SessionOptions,
    reader: Reader,
    code: ReadonlyMap<string, PlayedCode>,
  ) {
    this.#options = options;
    this.#reader = reader;
    this.#code = code;
    this.name = options.name ?? basename(resolve(options.folder));
    this.notes = [...new Set([...code.values()].flatMap(({ notes }) => notes))];
    this.#judge = new ModuleJudge({ sandbox: options.sandbox ?? DEFAULT_LEVEL });
  }

  /** @throws InstallationError if the reader, the compiler or the specification does not work. */
  static async open(options: SessionOptions): Promise<Session> {
    const { folder, programs, sandbox = DEFAULT_LEVEL, unreadable, edits = [], labs } = options;
    const reader = options.reader ?? readerOf(folder, { programs, sandbox });
    try {
      const code = new Map<string, PlayedCode>();
      for (const main of labs.length === 0 ? ([RAFT_FILE] as const) : mainFilesOf(labs)) {
        const { specification } = programs;
        if (main === RAFT_FILE && specification !== null) checkSpecification(specification);
        const source = { folder, main, edits, unreadable };
        const played = await PlayedCode.open(reader, source, (one) => poolOf(options, main, one));
        code.set(main, played);
      }
      return new Session(options, reader, code);
    } catch (error) {
      reader.close();
      throw error;
    }
  }

  /** Plays and grades all scenarios. */
  async grade(): Promise<Grade> {
    const { labs, seedChoice, onScenario } = this.#options;
    const started = new Map<Scenario, Promise<JobReport>[]>();
    const graded = [];
    const earlier: ScenarioGrade[] = [];
    for (const lab of labs) {
      // Each file has its own processes, so the files take turns on the cores.
      for (const { scenarios } of labs.filter((one) => fileOf(one) === fileOf(lab))) {
        for (const one of scenarios) if (!started.has(one)) started.set(one, this.#begin(one));
      }
      const grades: ScenarioGrade[] = [];
      for (const scenario of lab.scenarios) {
        const runs = started.get(scenario) ?? [];
        const whole = gradeScenario(scenario, await this.#results(lab, scenario, runs));
        const grade = skipIfBasisFailed(whole, lab.basis, earlier);
        earlier.push(whole);
        grades.push(grade);
        onScenario?.(lab, grade);
      }
      graded.push(gradeLab(lab, grades));
    }
    const { firstSeed, salt } = seedChoice;
    return gradeAll(this.name, salt === undefined ? firstSeed : null, graded, process.version);
  }

  /** Plays one run, without giving points. */
  async play(scenario: string, seed: number): Promise<RunResult> {
    return (await this.#do({ kind: 'play', scenario, seed, checkDeterminism: false })).result;
  }

  /** Plays one run again and describes it, with a trace if the run has at most `traceUpTo` events. */
  async describe(scenario: string, seed: number, traceUpTo: number): Promise<RunDescription> {
    const report = await this.#do({ kind: 'describe', scenario, seed, traceUpTo });
    if (report.kind !== 'described') throw new Error('a worker did not describe the run');
    return report;
  }

  /**
   * Compares the runs of some seeds with the specification.
   *
   * @throws SubmissionError if the submission cannot be bundled.
   */
  async explain(scenario: string, seeds: readonly number[]): Promise<readonly SeedExplanation[]> {
    const { pool, broken } = this.#codeOf(scenario);
    if (pool === null) throw broken;
    const jobs = seeds.map((seed) => ({ kind: 'explain', scenario, seed }) as const);
    const reports = await pool.doApart(jobs);
    return reports.flatMap((report) => (report.kind === 'explained' ? [report] : []));
  }

  /** Feeds the inputs of a valid trace to the submission. */
  async replay(trace: string): Promise<ReplayedRun & { readonly result: RunResult }> {
    const report = await this.#do({ kind: 'replay', scenario: 'replay', seed: 1, trace });
    if (report.kind !== 'replayed') throw new Error('a worker did not replay the run');
    return report;
  }

  async close(): Promise<void> {
    for (const { pool } of this.#code.values()) pool?.close();
    this.#judge.close();
    this.#reader.close();
  }

  /**
   * Plays one run again, and passes on the pieces of its trace.
   *
   * @param take - Gets a piece, and returns true when it wants the next one.
   */
  async record(
    run: Pick<RunResult, 'scenario' | 'seed'>,
    take: (piece: string) => Promise<boolean>,
  ): Promise<void> {
    const exercise = await this.#exercise({ kind: 'record', ...run });
    if (exercise === null) await this.#codeOf(run.scenario).pool?.record(run, take);
    else if (exercise.trace !== null) await take(exercise.trace);
  }

  #begin(scenario: Scenario): Promise<JobReport>[] {
    return seedsOf(scenario, this.#options.seedChoice).map((seed, at) => {
      // Code with its own source of randomness uses it in every run, so one check is enough.
      const run = this.#do({
        kind: 'play',
        scenario: scenario.id,
        seed,
        checkDeterminism: at === 0,
      });
      // A bug in the kit ends the grading at the first scenario that triggers it, and is reported once.
      run.catch(() => {});
      return run;
    });
  }

  /** The results of a scenario's runs. At sandbox level `process` or higher, one of the passed runs may be verified. */
  async #results(lab: Lab, scenario: Scenario, runs: Promise<JobReport>[]): Promise<RunResult[]> {
    const reports = await Promise.all(runs);
    if (moduleOf(lab) !== null) return reports.map(({ result }) => result);
    const { pool, killLimit } = this.#codeOf(scenario.id);
    const results = reports.map((report) => killLimit.resultOf(report));
    const { sandbox = DEFAULT_LEVEL } = this.#options;
    const chance = atLeast(sandbox, 'process') && randomInt(VERIFY_ONE_IN) === 0;
    const at = chance ? randomInt(Math.max(results.length, 1)) : -1;
    const picked = results[at];
    if (picked?.verdict !== 'passed' || pool === null) return results;
    const reader = this.#reader;
    const { specification } = this.#options.programs;
    const run = judged(lab, scenario, compiledOnce(specification));
    return results.with(at, await verifyPass(picked, { ...run, specification, pool, reader }));
  }

  /** Judges a scenario of a lab that has a module; `null` for any other scenario. */
  #exercise(job: RunJob): Promise<RunDescription> | null {
    const { labs, folder } = this.#options;
    for (const lab of labs) {
      const name = moduleOf(lab);
      const scenario = lab.scenarios.find(({ id }) => id === job.scenario);
      if (name === null || scenario === undefined) continue;
      const module = this.#modules.get(name) ?? this.#readModule(folder, name);
      this.#modules.set(name, module);
      const options = { seed: job.seed, record: job.kind !== 'play' };
      return module.then((text) => this.#judge.judge(text, scenario, options));
    }
    return null;
  }

  /** If nothing could be read, the module has the same error as the Raft. */
  async #readModule(folder: string, name: string): Promise<StudentModule> {
    const { unreadable } = this.#options;
    const isLost = unreadable !== undefined && !existsSync(join(folder, name));
    return isLost ? unreadable : readModule(folder, name);
  }

  async #do(job: RunJob): Promise<JobReport> {
    const exercise = this.#exercise(job);
    if (exercise !== null) return exercise;
    const scenarios = this.#options.labs.flatMap((lab) => lab.scenarios);
    const scenario = scenarios.find(({ id }) => id === job.scenario);
    const blame = blameScenario(scenario, `seed ${job.seed} on ${this.name}`);
    return this.#codeOf(job.scenario).do(job).catch(blame);
  }

  /** The bundle that a scenario plays. A replay has no scenario, and plays the only bundle. */
  #codeOf(scenario: string): PlayedCode {
    const lab = this.#options.labs.find(({ scenarios }) =>
      scenarios.some(({ id }) => id === scenario),
    );
    const [code] = lab === undefined ? this.#code.values() : [this.#code.get(fileOf(lab))];
    if (code === undefined) throw new Error(`${scenario} plays no code`);
    return code;
  }
}

function poolOf(options: SessionOptions, main: MainFile, bundle: Bundle): Pool {
  const { programs, beside = null, sandbox = DEFAULT_LEVEL, memoryMb, seedChoice } = options;
  const labs = options.labs.filter((lab) => fileOf(lab) === main);
  const scenarios = labs.flatMap((lab) => lab.scenarios);
  const runs = scenarios.flatMap((scenario) => seedsOf(scenario, seedChoice)).length;
  return new Pool({
    program: programs.worker,
    rafts: { main, bundle, beside, sandbox },
    specification: programs.specification,
    privateScripts: privateScriptsOf(labs),
    size: options.jobs ?? defaultJobs(),
    processorMs: PROCESSOR_MS.other + runs * (options.runMs ?? PROCESSOR_MS.run),
    ...(memoryMb === undefined ? {} : { memoryMb }),
  });
}
