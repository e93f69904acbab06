/**
 * The entry point of the processes among which `spec` and `mutants` share their work. The argument is the kind of task.
 * Such a process answers the tasks of its parent, see `sandbox/process/task-process.ts`.
 */
import { setFlagsFromString } from 'node:v8';
import type { TaskKind } from '../places.ts';

const SERVERS: Readonly<Record<TaskKind, () => Promise<void>>> = {
  opinions: async () => (await import('../spec/tlc/second-opinion.ts')).serveOpinions(),
  models: async () => (await import('../spec/check-all.ts')).serveChecks(),
  mistakes: async () => (await import('../spec/mistake-trials.ts')).serveTrials(),
  conformance: async () => (await import('../spec/conformance.ts')).serveComparisons(),
  trials: async () => (await import('../../mutants/generated/play-trial.ts')).serveTrials(),
};

const kind = process.argv[2] as TaskKind;
// The checker generates thousands of short functions. Inlining them costs V8 more time than it saves.
if (kind === 'models' || kind === 'mistakes')
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
await SERVERS[kind]();
