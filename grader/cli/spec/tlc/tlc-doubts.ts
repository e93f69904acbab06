/** Looks for reasons to distrust a run in which TLC has found no error. */
import { fairBehaviourJob } from '../../../formal/tla/tlc/fair-behaviour.ts';
import { fullComponentIn, hasBug } from '../../../formal/tla/tlc/known-bugs.ts';
import { versionOf } from '../../../formal/tla/tlc/messages.ts';
import type { Job } from '../../../formal/tla/tlc/models.ts';
import { removeRun, type TlcRun } from '../../../formal/tla/tlc/run.ts';
import type { CheckDoubt, CheckRequest } from '../../../formal/tla/verdict/verdict.ts';
import { print } from '../../common/terminal.ts';
import { askSecondOpinion } from './second-opinion.ts';

interface DoubtedRun {
  readonly job: Job;
  readonly request: CheckRequest;
  readonly run: TlcRun;
  readonly hasLiveness: boolean;
}

/** The kit's own checker repeats this many states of a search. */
const REPEATED_STATES_MAX = 100_000;

const NOT_REPEATED =
  'The kit\'s checker could not repeat the whole search. See "Known bugs of TLC" in docs/look-up/tlc.md.';

/** @param rerun - Runs TLC on another job in the same way. */
export async function findDoubts(
  { job, request, run, hasLiveness }: DoubtedRun,
  rerun: (job: Job) => Promise<TlcRun>,
): Promise<readonly CheckDoubt[]> {
  const { folder, model, extent, mustViolate } = request;
  if (run.ending.kind !== 'holds' || mustViolate !== undefined) return [];
  const tlc = versionOf(run.output);
  if (hasLiveness && extent.kind === 'walks' && hasBug(tlc, 'livenessInWalks'))
    return [{ kind: 'liveness in walks', tlc }];
  const states = fullComponentIn(run.output);
  if (states !== null) return [{ kind: 'component', tlc, states }];

  // Without fairness, a behaviour that stays in an initial state is fair.
  if (hasLiveness && model.hasFairness) {
    const probe = await rerun(await fairBehaviourJob(folder, job));
    await removeRun(probe);
    const { ending } = probe;
    if (ending.kind === 'holds') return [{ kind: 'no fair behaviour' }];
    if (ending.kind === 'failed') return [{ kind: 'fairness unknown', error: ending.text }];
  }

  // Outside a search, the kit's checker would see other states than TLC, so it repeats only the assumptions.
  const isSearch = extent.kind === 'search';
  if (!hasBug(tlc, 'evaluation') || request.isOfTrace || !(isSearch || model.hasAssumptions))
    return [];
  const stateLimit = isSearch ? REPEATED_STATES_MAX : 0;
  const { failure, isComplete } = await askSecondOpinion({ folder, job, stateLimit });
  if (failure !== undefined) return [{ kind: 'contradicted', tlc, failure }];
  if (isSearch && !isComplete) print([`      ${NOT_REPEATED}`]);
  return [];
}
