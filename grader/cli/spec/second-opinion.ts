/**
 * Repeats a search of TLC with the kit's own checker. It runs in a child process, because a model that TLC evaluates
 * lazily can take it too much time or memory, and because the model's `Print` must not appear twice.
 */
import { checkModel } from '../../formal/tla/check/check.ts';
import { AssumptionError } from '../../formal/tla/error.ts';
import { outcomeLine } from '../../formal/tla/report.ts';
import { loadJob } from '../../formal/tla/tlc/embedded.ts';
import { leftToTlc } from '../../formal/tla/tlc/goals.ts';
import type { Job } from '../../formal/tla/tlc/models.ts';
import { serveTasks, TaskEnd, TaskProcess } from '../../grade/process/task-process.ts';
import { taskWorkerArgs } from '../places.ts';

interface OpinionOrder {
  readonly folder: string;
  readonly job: Job;
  readonly stateLimit: number;
}

const OPINION_MS_MAX = 60_000;

/** Returns the failure that the kit's checker finds; `null` if it finds none, or cannot check the job. */
export async function askSecondOpinion(order: OpinionOrder): Promise<string | null> {
  const checker = new TaskProcess<OpinionOrder, string | null>({
    args: taskWorkerArgs('opinions'),
    stdout: 'ignore',
    stderr: 'pipe',
    ms: OPINION_MS_MAX,
  });
  try {
    return await checker.ask(order);
  } catch (error) {
    if (error instanceof TaskEnd && error.limit !== null) return null;
    throw error;
  } finally {
    checker.close();
  }
}

/** Runs in the child process. */
export function serveOpinions(): void {
  serveTasks(async ({ folder, job, stateLimit }: OpinionOrder): Promise<string | null> => {
    const kept = process.env['RAFT_LAB_BUILT']; // The folder of the build cache.
    try {
      const model = await loadJob(folder, job, kept === undefined ? {} : { kept });
      const { outcome } = checkModel(model, { walks: null, stateLimit });
      const isViolated = 'property' in outcome || outcome.kind === 'deadlock';
      return isViolated ? outcomeLine(outcome, '') : null;
    } catch (error) {
      return error instanceof AssumptionError ? error.message : leftToTlc(error);
    }
  });
}
