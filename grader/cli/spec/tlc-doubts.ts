/** Looks for reasons to distrust a run in which TLC has found no error. */
import { fairBehaviourJob } from '../../formal/tla/tlc/fair-behaviour.ts';
import { fullComponentIn, hasBug } from '../../formal/tla/tlc/known-bugs.ts';
import { versionOf } from '../../formal/tla/tlc/messages.ts';
import type { Job } from '../../formal/tla/tlc/models.ts';
import { removeRun, type TlcRun } from '../../formal/tla/tlc/run.ts';
import type { CheckDoubt, CheckRequest } from '../../formal/tla/verdict/verdict.ts';
import { askSecondOpinion } from './second-opinion.ts';

interface FinishedRun {
  readonly job: Job;
  readonly request: CheckRequest;
  readonly run: TlcRun;
  readonly hasLiveness: boolean;
}

/** The kit's own checker repeats a search of up to this many states. */
const REPEATED_STATES_MAX = 100_000;

/** @param rerun - Runs TLC on another job in the same way. */
export async function findDoubts(
  { job, request, run, hasLiveness }: FinishedRun,
  rerun: (job: Job) => Promise<TlcRun>,
): Promise<readonly CheckDoubt[]> {
  const { folder, model, extent, mustViolate } = request;
  if (run.ending.kind !== 'holds' || mustViolate !== undefined) return [];
  const tlc = versionOf(run.output);
  const states = fullComponentIn(run.output);
  if (states !== null) return [{ kind: 'component', tlc, states }];

  // Without fairness, a behaviour that stays in an initial state is fair.
  if (hasLiveness && model.hasFairness) {
    const probe = await rerun(fairBehaviourJob(job));
    await removeRun(probe);
    const { ending } = probe;
    if (ending.kind === 'holds') return [{ kind: 'no fair behaviour' }];
    if (ending.kind === 'failed') return [{ kind: 'fairness unknown', error: ending.text }];
  }

  const isSmallSearch =
    extent.kind === 'search' && (run.counts?.distinct ?? 0) <= REPEATED_STATES_MAX;
  if (!isSmallSearch || !hasBug(tlc, 'evaluation')) return [];
  const failure = await askSecondOpinion({ folder, job, stateLimit: 2 * REPEATED_STATES_MAX });
  return failure === null ? [] : [{ kind: 'contradicted', tlc, failure }];
}
