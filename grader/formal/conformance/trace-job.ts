/** Prepares a recorded run for TLC. */
import { readFile } from 'node:fs/promises';
import type { Job } from '../tla/tlc/models.ts';
import { recordedModule, runConfig } from './recorded-module.ts';
import type { RecordedRun } from './run-reader.ts';

export interface TraceJob {
  readonly job: Job;
  /** The event number of each step. */
  readonly events: readonly number[];
}

export async function traceJob(recorded: RecordedRun): Promise<TraceJob> {
  const { text, events } = recordedModule(recorded);
  const modules = {
    'RecordedSteps.tla': text,
    'Trace.tla': await beside('Trace.tla'),
    'TraceRun.tla': await beside('TraceRun.tla'),
  };
  const config = runConfig(await beside('Trace.cfg'));
  return { job: { name: 'TraceRun', root: 'TraceRun', config, modules }, events };
}

function beside(file: string): Promise<string> {
  return readFile(new URL(file, import.meta.url), 'utf8');
}
