/** A lab as a vitest suite with the steps of its handout, for `npm test` and `npx raft-lab lab --ui`. */
import { describe, test } from 'vitest';
import { runnerOn } from '../grader/cli/lab/runner.test-helper.ts';
import { type ScenarioTest, scenarioTest } from '../grader/cli/lab/suite/scenario-test.ts';
import { SuitePlayer } from '../grader/cli/lab/suite/suite-player.ts';
import { inThisProcess } from '../grader/cli/lab/workers.ts';
import type { Workers } from '../grader/practice/round/runner.ts';
import { suiteSteps } from '../grader/publish/handout/suite-steps.ts';
import { isRaftLab, type Lab, moduleOf } from '../grader/run/lab.ts';
import { loadSubmission } from '../grader/worker/local/load-submission.ts';

/** The student's folder, under `npx raft-lab lab --ui`. */
const folder = process.env['RAFT_LAB_SUBMISSION'] ?? 'reference';

/** The reference needs no copy of its results, which saves time. */
const withoutCopies: Workers = {
  open: async (_, signal) => runnerOn(await loadSubmission(folder), signal),
  close() {},
};

/** Skips nothing. The reference has no module, so the model solution stands in. */
function referenceTest(lab: Lab, isBrief: boolean): ScenarioTest {
  const own = moduleOf(lab) === null ? folder : `labs/solutions/${lab.id}`;
  const player = new SuitePlayer(lab, own, isRaftLab(lab) ? withoutCopies : inThisProcess);
  const choice = {
    checksDeterminism: false,
    ...(isBrief && { seeds: 1, isBrief: isRaftLab(lab) }),
  };
  return async (id) => {
    if (!(await player.passes(id, choice))) throw (await player.failureOf(id)).error;
  };
}

/** @param isBrief - One seed of each scenario, and no search on a Raft. `all-seeds.exam.test.ts` plays the rest. */
export function suite(lab: Lab, isBrief = !('RAFT_LAB_SUBMISSION' in process.env)): void {
  const play = folder === 'reference' ? referenceTest(lab, isBrief) : scenarioTest(lab.id);
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, async () => {
    for (const step of await suiteSteps(lab))
      describe(step.title, () => {
        for (const { id, name, title, points } of step.scenarios)
          test(`${id} ${name}: ${title} [${points}]`, (context) => play(id, context));
      });
  });
}
