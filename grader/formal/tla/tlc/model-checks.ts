/** The invariants with ENABLED, which check the models themselves. They are too slow in TLC, so no `.cfg` lists them. */
import { loadJob } from './embedded.ts';
import { checksLiveness, type Job } from './models.ts';

export const FAIRNESS_CHECK = 'FairnessHidesNothing';

/** One model for each module of Raft: one of walks, if the module has any. */
const MODELS = ['MCDuties', 'MCSteadyWide', 'MCJointWide', 'MCDiskWide', 'MCChunks'];

const CHECKS: readonly { name: string; isFor(job: Job): boolean }[] = [
  { name: FAIRNESS_CHECK, isFor: checksLiveness },
  {
    name: 'RequestsCanBeHandled',
    isFor: ({ root }) => MODELS.includes(root),
  },
  {
    name: 'PreVotesCanBeHandled',
    isFor: ({ root }) => root === 'MCSteadyWide',
  },
  { name: 'ChunksCanBeHandled', isFor: ({ root }) => root === 'MCChunks' },
];

/** Adds those of these invariants that a model defines. A user's own model, or an older copy of `spec/`, can lack them. */
export async function withModelChecks(spec: string, job: Job): Promise<Job> {
  const checks = CHECKS.filter(({ isFor }) => isFor(job));
  if (checks.length === 0) return job;
  const kept = process.env['RAFT_LAB_BUILT'];
  const { modules } = await loadJob(spec, job, kept === undefined ? {} : { kept });
  const added = checks.filter(({ name }) =>
    modules.some(({ text }) => text.includes(`\n${name} ==`)),
  );
  return { ...job, config: job.config + added.map(({ name }) => `\nINVARIANT ${name}\n`).join('') };
}
