/**
 * The goals of a model under TLC. With one worker, a model fails by itself if it misses a goal. Several workers and
 * random walks cannot tell when they are done, so the module prints each goal that it reaches.
 */
import { allowsAction, openGoals } from '../check/goals.ts';
import { SpecError, ValueError } from '../error.ts';
import { loadJob } from './embedded.ts';
import type { Job } from './models.ts';

/** A job that prints its goals, and the means to judge its output. */
export interface WatchedJob {
  readonly job: Job;
  /** Returns the goals that the output of TLC does not mention. */
  readonly missed: (output: string) => readonly string[];
  /** Whether the model allows an action, by its name in the module. */
  readonly allows: (action: string) => boolean;
}

/** Prepares a job. A module that extends neither `MCRaft.tla` nor `MCService.tla` has no goals, and allows all its actions. */
export async function watched(spec: string, job: Job): Promise<WatchedJob> {
  const model = /\b(MayStand|MayCrash)\b/.test(job.config)
    ? await loadJob(spec, job).catch(leftToTlc)
    : null;
  if (model === null) return { job, missed: () => [], allows: () => true };
  const goals = openGoals(model);
  const config = goals.length === 0 ? job.config : `${job.config}\nCONSTANT PrintsGoals = TRUE\n`;
  return {
    job: { ...job, config },
    missed: (output) => goals.filter((goal) => !output.includes(`<<"Reached", "${goal}">>`)),
    allows: allowsAction(model),
  };
}

/** TLC supports more than the kit's checker, and reports mistakes itself. */
export function leftToTlc(error: unknown): null {
  if (error instanceof SpecError || error instanceof ValueError) return null;
  throw error;
}
