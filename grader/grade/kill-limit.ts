/**
 * Limits the time that a hanging submission costs.
 *
 * The grader kills a worker whose run hangs or fills the memory, and each such run takes several seconds. So after
 * three kills in a lab, the grader leaves out the runs that would probably be killed too:
 *
 * - If a run of a scenario was killed, its remaining runs are left out. The other scenarios go on.
 * - A basic scenario decides the points of others, so it gets more chances. It ends only if its first three runs were
 *   killed. The scenarios that depend on it could then earn nothing, so they end with it.
 * - An exercise of lab 2S has only one run, so the three kills end all later exercises.
 *
 * Each lab has a limit of its own, so the kills in one lab cost no points in another.
 */

import { basisOf, isNeeded } from '../run/basis.ts';
import { kindOf, type Lab, scenarioIn } from '../run/lab.ts';
import { type SeedChoice, seedsOf } from '../run/seeds.ts';
import { isKilled, type RunResult, resultWithoutRun } from '../run/verdict.ts';

export const KILLS_MAX = 3;

/** The runs that a grading plays in one lab. */
export interface PlannedRuns {
  readonly lab: Lab;
  readonly seedChoice: SeedChoice;
}

export class KillLimit {
  readonly #killed: RunResult[] = [];
  readonly #planned: PlannedRuns | undefined;

  /** @param planned - Without it, no scenario counts as basic. */
  constructor(planned?: PlannedRuns) {
    this.#planned = planned;
  }

  /** Decides whether a run is left out. Returns its result "not played" if so, and `null` if it must be played. */
  skipped(run: Pick<RunResult, 'scenario' | 'seed'>): RunResult | null {
    if (this.#killed.length < KILLS_MAX) return null;
    const cause = this.#killed.findLast((killed) => this.#ends(killed.scenario, run.scenario));
    return cause === undefined ? null : notPlayed(run, cause);
  }

  /**
   * Takes the result of a played run, counts it if it was killed, and returns the result that is graded. Workers play
   * runs in parallel, so one may have played a run that should have been left out. That run becomes "not played".
   */
  count(played: RunResult): RunResult {
    const result = this.skipped(played) ?? played;
    if (isKilled(result)) this.#killed.push(result);
    return result;
  }

  /** True if a killed run of the scenario `killed` ends `scenario`, once the limit is reached. */
  #ends(killed: string, scenario: string): boolean {
    const planned = this.#planned;
    if (planned !== undefined && kindOf(planned.lab).form === 'module') return true;
    if (!planned?.lab.basis.includes(killed)) return killed === scenario;
    const { lab } = planned;
    // `isNeeded` is false for a basic scenario that a course can drop after the grading. The scenarios that depend on
    // it would then count, so they must run.
    const dependsOnIt = basisOf(lab, scenario).includes(killed) && isNeeded(lab, killed);
    return (killed === scenario || dependsOnIt) && this.#beginsWithKills(killed, planned);
  }

  /** True if the first three runs of a scenario were killed, or all of them if it has fewer. */
  #beginsWithKills(id: string, { lab, seedChoice }: PlannedRuns): boolean {
    const firstSeeds = seedsOf(scenarioIn([lab], id), seedChoice).slice(0, KILLS_MAX);
    return firstSeeds.every((seed) =>
      this.#killed.some((run) => run.scenario === id && run.seed === seed),
    );
  }
}

/** The result of a run after the limit. */
function notPlayed(
  run: Pick<RunResult, 'scenario' | 'seed'>,
  last: Pick<RunResult, 'verdict' | 'text'>,
): RunResult {
  const text = `not played, because ${KILLS_MAX} earlier runs had to be killed: ${last.text}`;
  return resultWithoutRun(run, last.verdict, text, 'not played');
}
