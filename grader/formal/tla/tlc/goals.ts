/**
 * Finds out whether a run of TLC has reached the goals of its model. A goal is a situation that some state must show.
 * If the model misses one, its success says little.
 *
 * With one worker, the model itself fails at the end of the search if a goal is still open. With several workers or
 * random walks, it cannot tell when the search ends. So we make it print each goal that it reaches, and read the
 * output.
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

/**
 * Makes a job print its goals. Only a model that extends `MCRaft.tla` or `MCService.tla` has goals, and its
 * configuration sets `MayStand` or `MayCrash`. Any other job stays as it is, and allows all its actions.
 */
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

/**
 * Catches an error of the kit's own checker about a module, and returns `null`. The caller can then go on with TLC,
 * which supports more of TLA+, and reports real errors itself.
 */
export function leftToTlc(error: unknown): null {
  if (error instanceof SpecError || error instanceof ValueError) return null;
  throw error;
}
