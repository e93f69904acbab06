/** The invariants with ENABLED, which check the models themselves. They are too slow in TLC, so no `.cfg` lists them. */
import { existsSync, readFileSync } from 'node:fs';
import { checksLiveness, type Job, specFile } from './models.ts';

export const FAIRNESS_CHECK = 'FairnessHidesNothing';

/** One model for each module of Raft: one of walks, if the module has any. */
const MODELS = ['MCDuties', 'MCSteadyWide', 'MCJointWide', 'MCDiskWide', 'MCChunks'];

const CHECKS: readonly { name: string; module: string; isFor(job: Job): boolean }[] = [
  { name: FAIRNESS_CHECK, module: 'MCLiveness', isFor: checksLiveness },
  {
    name: 'RequestsCanBeHandled',
    module: 'ModelChecks',
    isFor: ({ root }) => MODELS.includes(root),
  },
  {
    name: 'PreVotesCanBeHandled',
    module: 'MCSteadyWide',
    isFor: ({ root }) => root === 'MCSteadyWide',
  },
  { name: 'ChunksCanBeHandled', module: 'MCChunks', isFor: ({ root }) => root === 'MCChunks' },
];

/** Adds these invariants to a model. An older copy of `spec/` does not define them, and gets none. */
export function withModelChecks(spec: string, job: Job): Job {
  const added = CHECKS.filter(({ name, module, isFor }) => {
    const path = specFile(spec, `${module}.tla`);
    return isFor(job) && existsSync(path) && readFileSync(path, 'utf8').includes(`\n${name} ==`);
  });
  return { ...job, config: job.config + added.map(({ name }) => `\nINVARIANT ${name}\n`).join('') };
}
