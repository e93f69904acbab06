/**
 * Strips the results of everything that an audience must not see, so that no format can reveal it.
 *
 * Tests are hidden when a salt is used. Before the due date a student sees, for each lab, the points and the
 * number of passed runs. After the due date, a student sees each failure with one seed that replays it. The staff sees
 * everything. Without a salt nothing is hidden, because students can run the same tests.
 */
import { earnedBy, type LabGrade, type ScenarioGrade } from '../../run/points.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { type Audience, isHidden } from './audience.ts';
import type { Results } from './results.ts';
import { unplayable } from './test-result.ts';

export function redactFor(audience: Audience, results: Results): Results {
  if (audience === 'staff' || !isHidden(results)) return results;
  if (audience === 'after') return { ...results, labs: results.labs.map(withOneSeed) };
  const unloaded = unplayable(results) === null ? null : firstFailure(results);
  return { ...results, labs: results.labs.map((lab) => asOneScenario(lab, unloaded)) };
}

function firstFailure({ labs }: Results): RunVerdict | null {
  return labs.flatMap(({ scenarios }) => scenarios)[0]?.failure ?? null;
}

/** Keeps one failed seed for each scenario. The other seeds stay hidden, so they can be used again. */
function withOneSeed(lab: LabGrade): LabGrade {
  const scenarios = lab.scenarios.map((scenario) => {
    const shown = scenario.violation ?? scenario.failure;
    return { ...scenario, failure: shown, failedSeeds: shown === null ? [] : [shown.seed] };
  });
  return { ...lab, scenarios };
}

/**
 * Summarizes a lab as one scenario.
 *
 * @param unloaded - The error that kept the submission from loading, if any. It reveals nothing about the tests.
 */
function asOneScenario(lab: LabGrade, unloaded: RunVerdict | null): LabGrade {
  const { id, points, cap, scenarios } = lab;
  // A forfeit names a hidden scenario and its rule, so the summary shows only the points that remain.
  const { forfeit, ...shown } = lab;
  const sum = (of: (scenario: ScenarioGrade) => number): number =>
    scenarios.reduce((total, scenario) => total + of(scenario), 0);
  const failed = scenarios.filter(({ verdict }) => verdict !== 'passed');
  // "Not judged" here would say that the whole lab was not judged.
  const verdict = failed.find((one) => one.verdict !== 'not judged')?.verdict ?? 'no progress';
  const whole: ScenarioGrade = {
    id,
    name: 'hidden-tests',
    title: `All tests of lab ${id}, with hidden seeds`,
    kind: 'safety',
    points,
    earned: forfeit ? lab.earned : earnedBy(scenarios),
    seeds: sum(({ seeds }) => seeds),
    passed: sum(({ passed }) => passed),
    verdict: failed.length === 0 ? 'passed' : (unloaded?.verdict ?? verdict),
    virtualMs: 0,
    messages: 0,
    elections: 0,
    failure: unloaded === null ? null : { ...unloaded, scenario: id, seed: 1 },
    violation: null,
    failedSeeds: [],
  };
  return { ...shown, cap: cap === null ? null : { ...cap, scenario: id }, scenarios: [whole] };
}
