/**
 * Gives a round the points of a grading, even if runs had to be killed.
 *
 * A grading plays seed by seed, and counts its kills in the lab's order of scenarios (`grade/kill-limit.ts`). A round is
 * quicker: it sends all seeds of a scenario in one batch, and chooses its own order. So if a batch is killed, the round
 * plays that scenario again as a grading would.
 */
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { KillLimit, type PlannedRuns } from '../../grade/kill-limit.ts';
import { gradeRuns } from '../../grade/scenario-jobs.ts';
import type { ScenarioGrade } from '../../run/points.ts';
import type { Scenario } from '../../run/scenario.ts';
import { isKilled, type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import { ifKilled, type KilledJob } from './runner.ts';

/** The ways in which a round can play in one lab. */
interface LabPlayer {
  /** Does the jobs as one batch. See `RoundBatch` for `isAfterKill`. */
  do(jobs: readonly RunJob[], isAfterKill: boolean): Promise<readonly JobReport[]>;
  /** Plays another scenario, unless the round has started it, and waits for its end. */
  finish(scenario: Scenario): Promise<unknown>;
}

/** The runs that a round has played. */
export class PlayedRuns {
  /** By the id of their scenario. */
  readonly #results = new Map<string, readonly RunResult[]>();

  /** Plays the jobs of a scenario, and returns its grade. */
  async play(
    { scenario, jobs }: { readonly scenario: Scenario; readonly jobs: readonly RunJob[] },
    planned: PlannedRuns,
    player: LabPlayer,
  ): Promise<ScenarioGrade> {
    const playAgain = async (killed: KilledJob): Promise<readonly RunResult[]> => {
      const { scenarios } = planned.lab;
      const before = scenarios.slice(
        0,
        scenarios.findIndex(({ id }) => id === scenario.id),
      );
      await Promise.all(before.map((one) => player.finish(one)));
      const limit = new KillLimit(planned);
      for (const result of before.flatMap((one) => this.#resultsOf(one))) limit.count(result);
      return playOneByOne(jobs, { killed, limit }, player);
    };
    const results = await player.do(jobs, false).then(resultsIn, ifKilled(playAgain));
    this.#results.set(scenario.id, results);
    return gradeRuns(scenario, results);
  }

  /**
   * Returns the grades that the limit on kills changes. A scenario may have finished before the round knew that a
   * grading leaves it out, because its basic scenario hangs.
   */
  limitedGrades(planned: PlannedRuns): readonly ScenarioGrade[] {
    const { scenarios } = planned.lab;
    if (!scenarios.some((scenario) => this.#resultsOf(scenario).some(isKilled))) return [];
    const limit = new KillLimit(planned);
    return scenarios.flatMap((scenario) => {
      const results = this.#resultsOf(scenario);
      const counted = results.map((result) => limit.count(result));
      const isChanged = counted.some((result, at) => result !== results[at]);
      return isChanged ? [gradeRuns(scenario, counted)] : [];
    });
  }

  #resultsOf({ id }: Scenario): readonly RunResult[] {
    return this.#results.get(id) ?? [];
  }
}

/** Plays the jobs of a killed batch, except the killed one and those that the limit leaves out. */
async function playOneByOne(
  jobs: readonly RunJob[],
  { killed, limit }: { readonly killed: KilledJob; readonly limit: KillLimit },
  player: LabPlayer,
): Promise<readonly RunResult[]> {
  const play = async (job: RunJob): Promise<readonly RunResult[]> => {
    const asResults = ({ verdict, message, unfinished }: KilledJob): readonly RunResult[] => [
      resultWithoutRun(job, verdict, message, unfinished),
    ];
    if (job.seed === killed.seed) return asResults(killed);
    const skipped = limit.skipped(job);
    return skipped ? [skipped] : await player.do([job], true).then(resultsIn, ifKilled(asResults));
  };
  const results: RunResult[] = [];
  for (const job of jobs) {
    for (const result of await play(job)) results.push(limit.count(result));
  }
  return results;
}

function resultsIn(reports: readonly JobReport[]): readonly RunResult[] {
  return reports.map(({ result }) => result);
}
