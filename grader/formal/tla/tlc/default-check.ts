/**
 * The default check: the models that `raft-lab spec` checks if none is named, and their order.
 *
 * Most models are searched through all their states. A wide model, such as `MCWide`, has too many, so it is checked
 * with random walks. A job is a model's root module with its configuration.
 */

import { existsSync } from 'node:fs';
import type { Walks } from '../check/check.ts';
import {
  drawsStories,
  extendedBy,
  type Job,
  modelJob,
  modelNames,
  moduleReader,
  specFile,
} from './models.ts';

/** A job of the default check. */
export interface DefaultJob {
  readonly job: Job;
  /** `null` for a search through all states. */
  readonly walks: Walks | null;
}

/** The number of states in a walk of the wide model: enough for several terms, snapshots and changes. */
export const WALK_DEPTH = 200;

/** Plans random walks through a model. `behaviours` is the number of walks. */
const walked = (model: string, { seed, behaviours }: Pick<Walks, 'seed' | 'behaviours'>) => ({
  model,
  walks: { seed, behaviours, depth: WALK_DEPTH },
});

/** The name of a model to search completely, or a model with its walks. */
type Planned = string | ReturnType<typeof walked>;

/** The models that find the most mistakes per second come first. Small models and a user's own come last. */
const ORDER: readonly Planned[] = [
  walked('MCWide', { seed: 1, behaviours: 60 }),
  'MCTour',
  walked('MCDuties', { seed: 1, behaviours: 25 }),
  'MCSnapshotOverConflict',
  'MCTwoEarlyChanges',
  'MCNewcomer',
  'MCNewDisk',
  'MCLongerIsNotNewer',
  'MCLedBefore',
  'MCAskedBefore',
  'MCChoices',
  'MCRules',
  'MCThreeCandidates',
  walked('MCWide', { seed: 2, behaviours: 100 }),
  walked('MCWide', { seed: 3, behaviours: 100 }),
];

/** The models of lab 3: Raft implements the ideal log, and the service on it implements an atomic store. */
const SERVICE: readonly Planned[] = [
  'MCIdealLogFigure8',
  walked('MCIdealLogWide', { seed: 1, behaviours: 20 }),
  'MCServiceRetries',
  'MCServiceLeaders',
  'MCServiceSnapshots',
  'MCServiceEviction',
  'MCServiceRegistration',
  'MCServiceReads',
  walked('MCServiceWide', { seed: 1, behaviours: 40 }),
];

/** The models of labs 2F to 2H, and of snapshots in chunks. */
const EXTENSIONS: readonly Planned[] = [
  'MCSteady',
  'MCSteadyChanges',
  walked('MCSteadyWide', { seed: 1, behaviours: 20 }),
  'MCJoint',
  'MCJointShrinks',
  'MCJointRivals',
  'MCJointRules',
  walked('MCJointWide', { seed: 1, behaviours: 30 }),
  'MCDisk',
  'MCDiskAlone',
  'MCDiskParallel',
  'MCDiskSnapshot',
  'MCDiskRivals',
  walked('MCDiskWide', { seed: 1, behaviours: 20 }),
  walked('MCDiskAloneWide', { seed: 1, behaviours: 10 }),
  'MCChunks',
  'MCChunksLeaders',
];

/** The models that draw stories, for first configurations of three, four and five servers. */
const STORY_MODELS: readonly string[] = ['MCStories3', 'MCStories4', 'MCStories5'];

/** The number of stories that each of them draws with seed 1, 2 and so on. The models take turns. */
const STORIES_BY_SEED: readonly number[] = [100, 300, 300, 300];

/** The number of states in a drawn story. */
const STORY_DEPTH = 90;

/** Models that take minutes or hours. They are checked only if they are named. */
const LONG: readonly string[] = [
  'MCCrash',
  'MCEverything',
  'MCLarge',
  'MCMembership',
  'MCNoop',
  'MCPipelining',
  'MCReplication',
  'MCSnapshot',
  'MCSteadyLease',
  'MCTwoChanges',
];

/** The liveness properties of the kit's own models. The default check has only the other properties of these models. */
const LEFT_TO_TLC: Readonly<Record<string, readonly string[]>> = {
  MCLiveness: ['LeaderComes', 'RequestCommits', 'EverybodyLearns'],
  MCFollows: ['EverybodyFollows'],
};

/** Returns the properties that are no part of the default check. If the check must skip any other, it fails. */
export function leftOutProperties(spec: string, job: Job): readonly string[] {
  const isOfKit = extendedBy(job.root, moduleReader(spec, job)).includes('MCRaft');
  return isOfKit ? (LEFT_TO_TLC[job.name] ?? []) : [];
}

/** A weakening as a ready model, for plain TLC. It must fail. */
const BROKEN = 'BrokenFigure8';

/** The model of the proof's assumptions. It does not depend on `Raft.tla`, and `raft-lab spec prove` checks it. */
const ASSUMPTIONS = 'MCLogs';

/** Returns the jobs of the default check in their order. A model for walks can occur with several seeds. */
export async function defaultJobs(spec: string): Promise<readonly DefaultJob[]> {
  const models = await modelNames(spec);
  const ordered = [...ORDER, ...EXTENSIONS, ...SERVICE].map(plannedJob);
  // In another specification, a model such as `MCLarge` only shares its name with one of the kit.
  const isOfKit = existsSync(specFile(spec, 'MCRaft.tla'));
  const leftOut = isOfKit ? [...LONG, ...STORY_MODELS, BROKEN, ASSUMPTIONS] : [];
  const others = models
    .filter((name) => !leftOut.includes(name) && ordered.every(({ model }) => model !== name))
    .map((model) => ({ model, walks: null }));
  const all = [...ordered.filter(({ model }) => models.includes(model)), ...others];
  return await Promise.all(
    all.map(async ({ model, walks }) => {
      const job = await modelJob(spec, model);
      return { job, walks: needsWalks(job) ? walks : null };
    }),
  );
}

/** Returns the jobs of the default check that are about `Raft.tla` alone. */
export async function raftJobs(spec: string): Promise<readonly DefaultJob[]> {
  const others = [...EXTENSIONS, ...SERVICE].map((row) => plannedJob(row).model);
  return (await defaultJobs(spec)).filter(({ job }) => !others.includes(job.name));
}

/** Returns the jobs that draw stories. Only the verdict on a changed Raft has them. */
export async function storyJobs(spec: string): Promise<readonly DefaultJob[]> {
  const models = (await modelNames(spec)).filter((name) => STORY_MODELS.includes(name));
  const jobs = await Promise.all(models.map((name) => modelJob(spec, name)));
  return STORIES_BY_SEED.flatMap((behaviours, at) =>
    jobs
      .filter(drawsStories)
      .map((job) => ({ job, walks: { seed: at + 1, behaviours, depth: STORY_DEPTH } })),
  );
}

function plannedJob(row: Planned): { readonly model: string; readonly walks: Walks | null } {
  return typeof row === 'string' ? { model: row, walks: null } : row;
}

/** Returns the names of the models of the default check. */
export async function defaultModels(spec: string): Promise<readonly string[]> {
  return [...new Set((await defaultJobs(spec)).map(({ job }) => job.name))];
}

/** True if a job makes random choices, so that only random walks can check it. */
export function needsWalks({ isWide }: Job): boolean {
  return isWide === true;
}
