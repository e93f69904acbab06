/**
 * Repeats a search of TLC with the kit's own checker. It runs in a child process, because a model that TLC evaluates
 * lazily can take it too much time or memory, and because the model's `Print` must not appear twice.
 */
import { checkModel } from '../../../formal/tla/check/check.ts';
import { AssumptionError } from '../../../formal/tla/error.ts';
import { outcomeLine } from '../../../formal/tla/report.ts';
import { loadJob } from '../../../formal/tla/tlc/embedded.ts';
import { leftToTlc } from '../../../formal/tla/tlc/goals.ts';
import type { Job } from '../../../formal/tla/tlc/models.ts';
import { serveTasks, TaskEnd, TaskProcess } from '../../../sandbox/process/task-process.ts';
import { taskWorkerArgs } from '../../places.ts';

interface OpinionOrder {
  readonly folder: string;
  readonly job: Job;
  /** With 0, only the assumptions are checked. */
  readonly stateLimit: number;
}

interface SecondOpinion {
  /** The violation or the false assumption that the kit's checker has found. */
  readonly failure?: string;
  /** True if it has searched all states. */
  readonly isComplete: boolean;
}

const NO_OPINION: SecondOpinion = { isComplete: false };

const OPINION_MS_MAX = 60_000;

export async function askSecondOpinion(order: OpinionOrder): Promise<SecondOpinion> {
  const checker = new TaskProcess<OpinionOrder, SecondOpinion>({
    args: taskWorkerArgs('opinions'),
    stdout: 'ignore',
    stderr: 'pipe',
    ms: OPINION_MS_MAX,
  });
  try {
    return await checker.ask(order);
  } catch (error) {
    if (error instanceof TaskEnd && error.limit !== null) return NO_OPINION;
    throw error;
  } finally {
    checker.close();
  }
}

/** Runs in the child process. */
export function serveOpinions(): void {
  serveTasks(async ({ folder, job, stateLimit }: OpinionOrder): Promise<SecondOpinion> => {
    const kept = process.env['RAFT_LAB_BUILT']; // The folder of the build cache.
    try {
      const model = await loadJob(folder, job, kept === undefined ? {} : { kept });
      if (stateLimit === 0) return NO_OPINION;
      const { outcome } = checkModel(model, { walks: null, stateLimit });
      const isViolated = 'property' in outcome || outcome.kind === 'deadlock';
      if (isViolated) return { failure: outcomeLine(outcome, ''), isComplete: false };
      return { isComplete: outcome.kind === 'holds' || outcome.kind === 'vacuous' };
    } catch (error) {
      if (error instanceof AssumptionError) return { failure: error.message, isComplete: false };
      return leftToTlc(error) ?? NO_OPINION;
    }
  });
}
