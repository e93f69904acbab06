/** A lab as a vitest suite with one test per scenario, for `npm test` and `npx raft-lab lab --ui`. */
import { beforeAll, describe, expect, test } from 'vitest';
import { explained } from '../grader/conformance/explained.ts';
import { brokenRule } from '../grader/conformance/unspecified.ts';
import {
  describeFailure,
  type LoadedSubmission,
  loadSubmission,
  playScenario,
} from '../grader/grade/local/in-process.ts';
import type { Lab } from '../grader/index.ts';
import { failuresOf } from '../grader/report/failures.ts';
import { briefly, failureReport } from '../grader/report/terminal.ts';

/** The submission: the student's folder for `npx raft-lab lab --ui`, the reference for `npm test`. */
const folder = process.env['RAFT_LAB_SUBMISSION'] ?? 'skeleton';

/** Declares the tests of a lab. They report failures like `npx raft-lab grade`. */
export function suite(lab: Lab): void {
  describe(`Lab ${lab.id} ${lab.title}: ${folder}`, () => {
    let submission: LoadedSubmission | null = null;
    beforeAll(async () => {
      submission = await loadSubmission(folder);
    });
    for (const scenario of lab.scenarios) {
      test(`${scenario.id} ${scenario.name}: ${scenario.title} [${scenario.points}]`, () => {
        if (submission === null) expect.fail(`${folder} could not be loaded`);
        const grade = playScenario(lab, scenario, submission);
        if (grade.failure === null) return;
        const [failure] = failuresOf([grade]);
        if (failure === undefined) expect.fail(briefly(grade));
        const { shorter, whole, details } = describeFailure(failure, lab, submission);
        const broken = brokenRule(scenario, failure.result);
        const specification = explained(submission.specification(), shorter ?? whole, {
          broken,
          labs: [lab],
        });
        expect.fail(failureReport({ ...details, specification }, (_, text) => text).join('\n'));
      });
    }
  });
}
