/** The interface between a worker's protocol (`serve.ts`) and the code that plays a Raft or a service. */
import type { JobReport, RunJob } from '../jobs.ts';

/** Callbacks that report a worker's activity during a job. */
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

export type JobDoer = (job: RunJob, watch: JobWatch) => JobReport;
