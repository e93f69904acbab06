/** A lab as a vitest suite with one test per scenario, for `npm test` and `npx raft-lab lab --ui`. */
import { beforeAll, describe, expect, test } from 'vitest';
import { reportOf, serviceTest } from '../grader/cli/lab/vitest-scenarios.ts';
import type { LoadedSubmission } from '../grader/grade/local/in-process.ts';
import { loadSubmission } from '../grader/grade/local/load-submission.ts';
import type { Lab } from '../grader/index.ts';

/** The student's folder, under `npx raft-lab lab --ui`. */
const asked = process.env['RAFT_LAB_SUBMISSION'];
const folder = asked ?? 'reference';

/** For `npm test`: one seed of each scenario, and no search on a Raft. `all-seeds.exam.test.ts` plays the rest. */
function inBrief(lab: Lab): Lab {
  const scenarios = lab.scenarios.map(({ search: _, ...scenario }) => ({ ...scenario, seeds: 1 }));
  return { ...lab, scenarios };
}

/** Declares the tests of a lab. They report failures like `npx raft-lab grade`. */
export function suite(whole: Lab, isBrief = asked === undefined): void {
  const lab = isBrief ? inBrief(whole) : whole;
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
    let submission: LoadedSubmission | null = null;
    beforeAll(async () => {
      submission = await loadSubmission(folder);
    });
    for (const scenario of lab.scenarios) {
      test(`${scenario.id} ${scenario.name}: ${scenario.title} [${scenario.points}]`, () => {
        if (submission === null) expect.fail(`${folder} could not be loaded`);
        const report = reportOf(lab, scenario, submission);
        if (report !== null) expect.fail(report);
      });
    }
  });
}

/** Declares the tests of a lab that plays a service. */
export function serviceSuite(whole: Lab, isBrief = asked === undefined): void {
  const lab = isBrief ? inBrief(whole) : whole;
  const play = serviceTest(lab, folder, true);
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
    for (const { id, name, title, points } of lab.scenarios) {
      test(`${id} ${name}: ${title} [${points}]`, ({ skip }) => play(id, skip));
    }
  });
}
