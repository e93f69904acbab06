/** Prepares a recorded run for TLC. */
import { readFile } from 'node:fs/promises';
import { isExtended } from '../../trace/administrator.ts';
import type { Job } from '../tla/tlc/models.ts';
import { recordedModule, runConfig } from './recorded-module.ts';
import type { RecordedRun } from './run-reader.ts';
import { traceConfig } from './spec-source.ts';

export interface TraceJob {
  readonly job: Job;
  /** The event number of each step. */
  readonly events: readonly number[];
}

export async function traceJob(recorded: RecordedRun): Promise<TraceJob> {
  const { text, events } = recordedModule(recorded);
  const modules: Record<string, string> = { 'RecordedSteps.tla': text };
  const extended = isExtended(recorded.run);
  const names = ['Trace', 'TraceRun', ...(extended ? ['TraceExtended', 'TraceRunExtended'] : [])];
  for (const name of names) modules[`${name}.tla`] = await readBeside(`${name}.tla`);
  const config = runConfig(traceConfig({ isExtended: extended }), extended ? 'ExtendedRun' : 'Run');
  const root = extended ? 'TraceRunExtended' : 'TraceRun';
  return { job: { name: 'TraceRun', root, config, modules }, events };
}

/** Reads a file in the folder of this one. */
function readBeside(file: string): Promise<string> {
  return readFile(new URL(file, import.meta.url), 'utf8');
}
