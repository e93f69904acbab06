/**
 * The library: grades a Raft, or plays scenarios on it. Import it as `raft-lab-kit`.
 *
 * A wrong Raft is never an error here: it gets a verdict. The functions throw an error only for a wrong argument, and
 * an {@link InstallationError} if this machine cannot grade.
 *
 * @module
 */

import { safetyProperties } from '../checkers/index.ts';
import type { Property } from '../checkers/property.ts';
import { buildPrograms } from '../grade/build.ts';
import { Session } from '../grade/session.ts';
import { type TimerRanges, withTimers } from '../run/other-timers.ts';
import { play } from '../run/play.ts';
import type { Grade, ScenarioGrade } from '../run/points.ts';
import type { RunBlock } from '../run/report/blocks.ts';
import { plainText } from '../run/report/plain-text.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Subject } from '../run/subject.ts';
import { resultOfLoadError, SubmissionError } from '../run/submission-error.ts';
import type { RunResult, RunVerdict } from '../run/verdict.ts';
import { DEFAULT_LEVEL, SANDBOX_LEVELS, type SandboxLevel } from '../sandbox/launch/level.ts';
import { traceText } from '../trace/file.ts';
import { describeFailedRun } from '../worker/describe/describe-run.ts';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { checkSubmission, checkWork } from './common/files.ts';
import { seedChoice } from './common/options.ts';
import { selectLabs } from './common/selection.ts';
import { checkLevel } from './doctor.ts';

export { InstallationError } from '../run/installation-error.ts';
export type { Grade, RunVerdict, SandboxLevel, ScenarioGrade, TimerRanges };
export { SANDBOX_LEVELS };

/** The options of {@link gradeFolder}. They mean the same as those of `raft-lab grade`. */
export interface GradeFolderOptions {
  /** Only these labs, such as `2A`. */
  readonly labs?: readonly string[];
  /** Only these scenarios, such as `2A.3`. */
  readonly scenarios?: readonly string[];
  /** The first seed; 1 by default. */
  readonly seed?: number;
  /** The number of seeds per scenario; set by each scenario by default. */
  readonly seeds?: number;
  /** A secret word that selects other seeds. */
  readonly salt?: string;
  /** `ses` by default. Use `process` or `os` for code that you do not trust. */
  readonly sandbox?: SandboxLevel;
  /** The number of parallel runs; one per core by default. */
  readonly jobs?: number;
  /** Called after each scenario, to show progress. */
  onScenario?(grade: ScenarioGrade): void;
}

/** Grades the Raft in a folder, as `raft-lab grade` does. The Raft runs in other processes. */
export async function gradeFolder(
  folder: string,
  options: GradeFolderOptions = {},
): Promise<Grade> {
  const session = await openSession(folder, options);
  try {
    return await session.grade();
  } finally {
    await session.close();
  }
}

/** The options of {@link playScenario}. */
export interface PlayScenarioOptions {
  /** 1 by default. */
  readonly seed?: number;
  /** For a scenario of the labs; `ses` by default. */
  readonly sandbox?: SandboxLevel;
  /** For a scenario of your own: the properties that judge every event; `safetyProperties` by default. */
  readonly properties?: readonly Property[];
}

/** One scenario, played with one seed. */
export interface PlayedScenario extends RunVerdict {
  /** The steps that lead to the failure, as a failure report tells them; empty if the run passed. */
  readonly steps: readonly string[];
  /** The content of a trace file, which `raft-lab replay` reads; empty if the Raft cannot be loaded. */
  readonly trace: string;
}

/**
 * Plays one scenario on the Raft in a folder.
 *
 * @param scenario - An id such as `2A.3`, or a scenario of your own. Your own runs in this process, and so does the
 *   Raft, without a sandbox. This gives the process the built-ins of a submission, see docs/look-up/built-ins.md.
 */
export async function playScenario(
  folder: string,
  scenario: string | Scenario,
  { seed = 1, sandbox = DEFAULT_LEVEL, properties = safetyProperties }: PlayScenarioOptions = {},
): Promise<PlayedScenario> {
  if (typeof scenario !== 'string') return playOwn(folder, scenario, { seed, properties });
  const id = scenario.toUpperCase();
  const session = await openSession(folder, { scenarios: [id], seed, seeds: 1, sandbox, jobs: 1 });
  try {
    // The description needs no trace, because `record` delivers one of any length.
    const traceUpTo = 0;
    const { result, steps } = await session.describe(id, seed, traceUpTo);
    let trace = '';
    await session.record(result, async (piece) => {
      trace += piece;
      return true; // Asks for the next piece.
    });
    return toPlayedScenario(result, steps, trace);
  } finally {
    await session.close();
  }
}

/** The options of {@link ReadyRaft.play}. */
export interface ReadyRaftOptions extends Omit<PlayScenarioOptions, 'sandbox'> {
  /** Replaces the durations that the Raft gives to its timers, such as `{ election: [150, 155] }`. */
  readonly timers?: TimerRanges;
}

/** A Raft that {@link loadRaft} has compiled. */
export interface ReadyRaft {
  /** Plays a scenario of your own, and records nothing. {@link playScenario} gives the steps and the trace of a seed. */
  play(scenario: Scenario, options?: ReadyRaftOptions): RunVerdict;
}

/**
 * Compiles the Raft in a folder once, for many runs. It runs in this process, without a sandbox. If it cannot be loaded,
 * each run has that verdict.
 */
export async function loadRaft(folder: string): Promise<ReadyRaft> {
  const loaded = await tryToLoad(folder);
  return {
    play(scenario, { seed = 1, properties = safetyProperties, timers } = {}) {
      checkCounts({ seed });
      if (typeof scenario === 'string') {
        throw new TypeError(
          `${scenario} is an id; pass a scenario of your own, or use gradeFolder with \`seeds\``,
        );
      }
      if (loaded instanceof SubmissionError)
        return verdictOf(resultOfLoadError({ scenario: scenario.id, seed }, loaded));
      const subject = timers === undefined ? loaded : withTimers(loaded, timers);
      return verdictOf(play({ scenario, seed, subject, properties }));
    },
  };
}

/** Plays a scenario that the caller has written, in this process. */
async function playOwn(
  folder: string,
  scenario: Scenario,
  { seed, properties }: { readonly seed: number; readonly properties: readonly Property[] },
): Promise<PlayedScenario> {
  checkCounts({ seed });
  const subject = await tryToLoad(folder);
  if (subject instanceof SubmissionError)
    return {
      ...verdictOf(resultOfLoadError({ scenario: scenario.id, seed }, subject)),
      steps: [],
      trace: '',
    };
  const result = play({ scenario, seed, subject, properties, record: true });
  const { steps, shorter } = describeFailedRun(result, { subject, properties });
  const { recording } = result;
  const trace = recording === null ? '' : traceText({ ...recording, ended: result });
  // If a shorter run fails too, `steps` describes that run. The text of the failure must then come from it as well.
  const text = shorter?.ended?.text ?? result.text;
  return toPlayedScenario({ ...result, text }, steps, trace);
}

/**
 * Compiles and loads a Raft in this process. Returns the error if the Raft is at fault, since that becomes a verdict.
 */
async function tryToLoad(folder: string): Promise<Subject | SubmissionError> {
  checkSubmission(folder);
  try {
    return (await loadSubmission(folder)).subject;
  } catch (error) {
    if (error instanceof SubmissionError) return error;
    throw error;
  }
}

/** Removes the fields of a result that are private to the kit. */
function verdictOf({ recording: _events, since: _event, ...verdict }: RunResult): RunVerdict {
  return verdict;
}

function toPlayedScenario(
  result: RunResult,
  steps: readonly RunBlock[],
  trace: string,
): PlayedScenario {
  return {
    ...verdictOf(result),
    steps: result.verdict === 'passed' ? [] : plainText(steps),
    trace,
  };
}

async function openSession(folder: string, options: GradeFolderOptions): Promise<Session> {
  const { labs = [], scenarios = [], sandbox = DEFAULT_LEVEL, seed = 1, onScenario } = options;
  const { seeds, salt, jobs } = options;
  checkCounts({ seed, seeds, jobs });
  if (!SANDBOX_LEVELS.includes(sandbox)) {
    throw new RangeError(`sandbox is ${sandbox}; it must be one of ${SANDBOX_LEVELS.join(', ')}`);
  }
  const selected = selectLabs({ lab: labs, scenario: scenarios });
  checkWork(folder, selected);
  checkLevel(sandbox);
  return Session.open({
    folder,
    labs: selected,
    seedChoice: seedChoice({ seed, seeds, salt }),
    sandbox,
    programs: await buildPrograms(),
    ...(jobs === undefined ? {} : { jobs }),
    onScenario: (_lab, grade) => onScenario?.(grade),
  });
}

function checkCounts(counts: Readonly<Record<string, number | undefined>>): void {
  for (const [name, count] of Object.entries(counts)) {
    if (count === undefined || (Number.isSafeInteger(count) && count >= 1)) continue;
    throw new RangeError(`${name} is ${count}; it must be an integer ≥ 1`);
  }
}
