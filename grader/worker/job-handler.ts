/**
 * The interface between a worker and the code that plays one kind of lab.
 *
 * A `JobHandler` answers the grader's jobs. A worker gets one in two steps. A `Loader` loads the submission's code, and
 * returns a function. That function takes the labs and the specification, and returns the handler.
 */
import type { OpenSpecification } from '../formal/conformance/spec-query.ts';
import type { JobReport, RunJob } from '../grade/jobs.ts';
import type { Lab } from '../run/lab.ts';
import type { Subject } from '../run/subject.ts';
import type { CompiledCode } from '../sandbox/compiled-code.ts';
import type { LoadOptions } from '../sandbox/load/load.ts';

/** Callbacks with which a job shows that it is still working. The grader kills a worker that is silent for too long. */
export interface JobSignals {
  /** Called before every handler call. */
  calling(server: number, handler: string): void;
  /** Called often, also between handler calls. */
  alive(): void;
}

export interface JobWatch extends JobSignals {
  /** Takes the lines of a recorded run. They are read when the grader asks for them. */
  keepTrace(lines: Iterable<string>): void;
}

export type JobHandler = (job: RunJob, watch: JobWatch) => JobReport;

/** Everything that jobs need beside the submission's code. */
export interface JobSetting {
  readonly labs: readonly Lab[];
  readonly specification: OpenSpecification;
  /** Another Raft. It runs on every second server beside a Raft, and in place of the ideal log under a service. */
  readonly raft?: Subject | undefined;
}

/** A submission's code in memory, as a function that creates job handlers for it. */
export type LoadedWork = (setting: JobSetting) => JobHandler;

/**
 * Loads compiled code.
 *
 * @throws SubmissionError if the code cannot be loaded.
 */
export type Loader<Given = CompiledCode> = (bundle: Given, options: LoadOptions) => LoadedWork;

/** Builds a loader from its two steps: `load` loads the code, and `jobs` creates a handler for it. */
export function loaderOf<Given, Loaded>(
  load: (bundle: Given, options: LoadOptions) => Loaded,
  jobs: (code: Loaded, setting: JobSetting) => JobHandler,
): Loader<Given> {
  return (bundle, options) => {
    const code = load(bundle, options);
    return (setting) => jobs(code, setting);
  };
}
