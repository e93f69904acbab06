/** A lab as a vitest suite with one test per scenario, for `npm test` and `npx raft-lab lab --ui`. */
import { beforeAll, describe, expect, test } from 'vitest';
import { reportOf, serviceTest } from '../grader/cli/lab/vitest-scenarios.ts';
import type { LoadedSubmission } from '../grader/grade/local/in-process.ts';
import { loadSubmission } from '../grader/grade/local/load-submission.ts';
import type { Lab, Scenario } from '../grader/index.ts';

/** The student's folder, under `npx raft-lab lab --ui`. */
const asked = process.env['RAFT_LAB_SUBMISSION'];
const folder = asked ?? 'reference';

/** `searches.system.test.ts` plays the searches on the reference, so that `npm test` need not. */
export function isSearch({ search }: Scenario): boolean {
  return search !== undefined;
}

function usualScenarios({ scenarios }: Lab): readonly Scenario[] {
  return scenarios.filter((scenario) => asked !== undefined || !isSearch(scenario));
}

/** Declares the tests of a lab. They report failures like `npx raft-lab grade`. */
export function suite(lab: Lab, scenarios = usualScenarios(lab)): void {
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
    let submission: LoadedSubmission | null = null;
    beforeAll(async () => {
      submission = await loadSubmission(folder);
    });
    for (const scenario of scenarios) {
      test(`${scenario.id} ${scenario.name}: ${scenario.title} [${scenario.points}]`, () => {
        if (submission === null) expect.fail(`${folder} could not be loaded`);
        const report = reportOf(lab, scenario, submission);
        if (report !== null) expect.fail(report);
      });
    }
  });
}

/** Declares the tests of a lab that plays a service. */
export function serviceSuite(lab: Lab, scenarios = usualScenarios(lab)): void {
  const play = serviceTest(lab, folder, true);
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
    for (const { id, name, title, points } of scenarios) {
      test(`${id} ${name}: ${title} [${points}]`, ({ skip }) => play(id, skip));
    }
  });
}
