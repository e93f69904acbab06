/**
 * The grade so far, in which scenarios that were not played yet earn nothing.
 *
 * If a course platform stops a grading that takes too long, the points earned until then remain.
 */

import type { Lab } from '../run/lab.ts';
import {
  type Grade,
  gradeAll,
  gradeLab,
  gradeScenario,
  type ScenarioGrade,
} from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import { type SeedChoice, seedsOf } from '../run/seeds.ts';
import { NOT_PLAYED, resultWithoutRun } from '../run/verdict.ts';

/** @param grading - `done` holds the graded scenarios by their ids. */
export function partialGrade(grading: {
  readonly submission: string;
  readonly labs: readonly Lab[];
  readonly seedChoice: SeedChoice;
  readonly done: ReadonlyMap<string, ScenarioGrade>;
}): Grade {
  const { submission, labs, seedChoice, done } = grading;
  const graded = labs.map((lab) =>
    gradeLab(
      lab,
      lab.scenarios.map((scenario) => done.get(scenario.id) ?? unplayed(scenario, seedChoice)),
    ),
  );
  const { firstSeed, salt } = seedChoice;
  const firstSeedUnlessSalted = salt === undefined ? firstSeed : null;
  return gradeAll(submission, firstSeedUnlessSalted, graded, process.version);
}

function unplayed(scenario: Scenario, seedChoice: SeedChoice): ScenarioGrade {
  const runs = seedsOf(scenario, seedChoice).map((seed) =>
    resultWithoutRun({ scenario: scenario.id, seed }, 'not judged', NOT_PLAYED, 'interrupted'),
  );
  return gradeScenario(scenario, runs);
}
