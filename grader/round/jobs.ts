/** The work of `raft-lab lab` that runs the student's code. Inputs and outputs are JSON, so any process can do it. */

import { labs } from '../../labs/index.ts';
import { explained } from '../conformance/explained.ts';
import { judged } from '../conformance/judged-scenario.ts';
import { brokenRule } from '../conformance/unspecified.ts';
import { TRACE_MAX } from '../grade/jobs.ts';
import {
  type DescribedFailure,
  describeFailure,
  type LoadedSubmission,
  playScenario,
} from '../grade/local/in-process.ts';
import type { SavedRuns } from '../grade/local/saved-schedules.ts';
import { quietly } from '../grade/worker/console.ts';
import type { FailureDetails } from '../report/failure-text.ts';
import type { Failure } from '../report/failures.ts';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { ScenarioGrade } from '../run/points.ts';
import type { PrivateScript } from '../run/private-script.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Schedule } from '../run/schedule.ts';
import { traceText } from '../trace/file.ts';
import { RunHash } from '../trace/hash.ts';
import { type Recorded, readRecording } from '../trace/lines.ts';
import { type FlightTraces, PICTURED_EVENTS } from '../viewer/recorder/flight.ts';

/** A failure with its runs as text. */
export interface TracedFailure {
  readonly details: FailureDetails;
  readonly traces: FlightTraces;
  /** See {@link DescribedFailure.finding}. */
  readonly finding?: Schedule | undefined;
}

export interface SavedResults {
  readonly passed: number;
  readonly failed: readonly TracedFailure[];
  /** A sentence for each file that cannot be played. */
  readonly problems: readonly string[];
}

/** The input and the output of each kind of job. */
export interface LabJobs {
  /** A brief play has one seed and no search. It is for earlier labs, whose steps the later search takes too. */
  play: [{ readonly scenario: string; readonly isBrief: boolean }, ScenarioGrade];
  /** The hash of a run, which shows whether two machines play the same events. */
  hash: [{ readonly scenario: string; readonly seed: number }, string];
  playSaved: [null, SavedResults];
  describe: [Failure, TracedFailure];
  explain: [TracedFailure, readonly string[]];
}

export interface LabJob<Kind extends keyof LabJobs = keyof LabJobs> {
  readonly kind: Kind;
  readonly lab: string;
  /** The rules that are not judged. */
  readonly past: readonly string[];
  /** See `LabChoice`. */
  readonly onOwnRaft?: boolean;
  readonly input: LabJobs[Kind][0];
  /** The files of the lab's private scenarios. */
  readonly privateScripts?: readonly PrivateScript[];
}

/** The services of the process or the Web Worker that does a job. */
export interface JobHost {
  /** Plays the schedules in the submission's folder. A browser has no folder. */
  playSaved?(submission: LoadedSubmission, lab: Lab): Promise<SavedRuns>;
  /** Returns the labs with private scenarios. A browser has none. */
  labsWith?(scripts: readonly PrivateScript[]): readonly Lab[];
  /** Called often while no handler runs. */
  alive?(): void;
  /** Repeats the first run of each scenario, as a grading does, see `run/determinism.ts`. */
  readonly checksDeterminism?: boolean;
}

interface JobSetting extends JobHost {
  readonly lab: Lab;
  readonly submission: LoadedSubmission;
}

const HANDLERS: {
  [Kind in keyof LabJobs]: (
    input: LabJobs[Kind][0],
    setting: JobSetting,
  ) => LabJobs[Kind][1] | Promise<LabJobs[Kind][1]>;
} = {
  play({ scenario: id, isBrief }, { lab, submission, checksDeterminism = false }) {
    const scenario = scenarioIn(lab, id);
    const { search: _, ...brief } = scenario;
    const played = isBrief ? { ...brief, seeds: 1 } : scenario;
    return playScenario(lab, played, { ...submission, checksDeterminism });
  },
  hash({ scenario: id, seed }, { lab, submission: { subject, specification } }) {
    const run = { ...judged(lab, scenarioIn(lab, id), specification), subject, seed };
    const { recording } = quietly(() => play({ ...run, record: true }));
    const hash = new RunHash();
    for (const event of recording?.events ?? []) hash.add(event);
    return hash.digest();
  },
  async playSaved(_, { lab, submission, playSaved }) {
    const saved = (await playSaved?.(submission, lab)) ?? { passed: 0, failed: [], problems: [] };
    return { ...saved, failed: saved.failed.map(traced) };
  },
  describe: (failure, { lab, submission }) => traced(describeFailure(failure, lab, submission)),
  explain({ details, traces }, { lab, submission, alive = () => {} }) {
    const trace = traces.shortest ?? traces.whole;
    if (trace === null) return [];
    const broken = brokenRule(details.scenario, details.run);
    return explained(submission.specification(), readRecording(trace), {
      broken,
      labs: [lab],
      alive,
    });
  },
};

export async function doLabJob<Kind extends keyof LabJobs>(
  { kind, lab: id, past, input, privateScripts = [] }: LabJob<Kind>,
  submission: LoadedSubmission,
  host: JobHost = {},
): Promise<LabJobs[Kind][1]> {
  const whole = (host.labsWith?.(privateScripts) ?? labs).find((one) => one.id === id);
  if (whole === undefined) throw new Error(`there is no lab ${id}`);
  const lab = { ...whole, properties: whole.properties.filter((rule) => !past.includes(rule.id)) };
  return await HANDLERS[kind](input, { ...host, lab, submission });
}

function scenarioIn(lab: Lab, id: string): Scenario {
  const scenario = lab.scenarios.find((one) => one.id === id);
  if (scenario === undefined) throw new Error(`lab ${lab.id} has no scenario ${id}`);
  return scenario;
}

function traced({ details, shorter, whole, finding }: DescribedFailure): TracedFailure {
  return { details, traces: { shortest: textOf(shorter), whole: textOf(whole) }, finding };
}

/** The trace of a run; `null` if it is too long for a picture. */
function textOf(run: Recorded | null): string | null {
  const text = run === null || run.events.length > PICTURED_EVENTS ? null : traceText(run);
  return text !== null && text.length <= TRACE_MAX ? text : null;
}
