/**
 * Builds a model that asks whether another has a fair behaviour. Without one, each liveness property holds. That
 * happens if a CONSTRAINT cuts off the steps that fairness demands.
 */
import { withoutClaims } from '../syntax/config.ts';
import type { Job } from './models.ts';

/** Returns a job whose only property is false in every behaviour. So its counterexample is a fair behaviour. */
export function fairBehaviourJob(job: Job): Job {
  // The names are long, so that no user's module has them. TLC refuses a property that is the constant FALSE.
  const root = 'RaftLabFairBehaviour';
  const text = `---- MODULE ${root} ----\nEXTENDS ${job.root}\nRaftLabNoBehaviour == <>[](ENABLED FALSE)\n====\n`;
  return {
    ...job,
    root,
    config: `${withoutClaims(job.config, `${job.name}.cfg`)}\nPROPERTY RaftLabNoBehaviour\n`,
    modules: { ...job.modules, [`${root}.tla`]: text },
  };
}
