/**
 * Strips the results of everything that an audience must not see, so that no format can reveal it.
 *
 * Two things can be secret. With a salt, the seeds are secret, and we call the tests "hidden". The instructor's private
 * scenarios are secret with and without a salt.
 *
 * - `student` (before the due date): the private scenarios of each lab become one summary. With hidden tests, the whole
 *   lab becomes one summary, with its points and the number of passed runs.
 * - `after` (the due date): with hidden tests, each failed scenario keeps one seed that replays it.
 * - `staff` sees everything.
 *
 * A summary has the shape of a scenario's grade, so the formats write it like any other test.
 */
import {
  earnedBy,
  keepsPoints,
  type LabGrade,
  type ScenarioGrade,
  type ShownScenarioGrade,
} from '../../run/points.ts';
import { unjudgedIn, unplayedIn } from '../../run/report/losses.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { type Audience, isHidden } from './audience.ts';
import type { Results } from './results.ts';
import { isUnplayed, loadingErrorOf } from './test-result.ts';

export function redactFor(audience: Audience, results: Results): Results {
  if (audience === 'staff') return results;
  if (audience === 'after') {
    return isHidden(results) ? { ...results, labs: results.labs.map(withOneSeed) } : results;
  }
  const open = withPrivateSums(results);
  if (!isHidden(open)) return open;
  return { ...open, labs: open.labs.map(asOneScenario) };
}

/** Hides only the private scenarios. */
function withPrivateSums(results: Results): Results {
  if (!results.labs.some(({ scenarios }) => scenarios.some((one) => one.isPrivate))) return results;
  return { ...results, labs: results.labs.map(withPrivateSum) };
}

/**
 * Replaces the private scenarios of a lab by their sum. It has no runs, and its verdict says only whether points were
 * lost.
 */
function withPrivateSum(lab: LabGrade): LabGrade {
  const hidden = lab.scenarios.filter(({ isPrivate }) => isPrivate);
  if (hidden.length === 0) return lab;
  const id = `${lab.id}.private`;
  const unloaded = loadingErrorOf(lab);
  const failed = hidden.filter(({ verdict }) => verdict !== 'passed');
  const failedVerdict = failed.every((one) => one.verdict === 'not judged')
    ? 'not judged'
    : 'wrong';
  const whole: ShownScenarioGrade = {
    ...NO_DETAILS,
    id,
    name: 'private-scenarios',
    title: `The private scenarios of lab ${lab.id}`,
    points: hidden.reduce((tenths, { points }) => tenths + Math.round(points * 10), 0) / 10,
    earned: earnedBy(hidden),
    seeds: 0,
    passed: 0,
    verdict: failed.length === 0 ? 'passed' : (unloaded?.verdict ?? failedVerdict),
    failure: revealableFailure(id, hidden, unloaded),
    isPrivate: true,
    summary: summarize(hidden),
  };
  // The cap names the scenario that broke a safety rule. If that one is private, the cap names the sum in its place.
  const { cap } = lab;
  const isCause = cap !== null && hidden.some((one) => one.id === cap.scenario);
  const scenarios = [...lab.scenarios.filter(({ isPrivate }) => !isPrivate), whole];
  return { ...lab, cap: isCause ? { ...cap, scenario: id } : cap, scenarios };
}

/** The facts about the replaced scenarios that the explanation of lost points still needs. */
function summarize(all: readonly ShownScenarioGrade[]): NonNullable<ShownScenarioGrade['summary']> {
  // One of the scenarios can be a summary itself: the sum of the private ones.
  const hasFailure = (scenario: ShownScenarioGrade): boolean =>
    scenario.summary?.hasFailure ?? (scenario.verdict !== 'passed' && !keepsPoints(scenario));
  const failed = all.filter(hasFailure);
  const unplayed = {
    'not played': unplayedIn(all, 'not played'),
    interrupted: unplayedIn(all, 'interrupted'),
  };
  const arePlayed = Object.values(unplayed).every((points) => points === 0);
  return {
    hasFailure: failed.length > 0,
    unplayed,
    unjudged: unjudgedIn(all),
    ...(arePlayed && failOnlyByStubs(failed) && { isUnwritten: true }),
  };
}

/**
 * True if each scenario has reached a stub, or is not judged beside one that has. The name of the stub stays hidden,
 * because a submission can put any text there.
 */
function failOnlyByStubs(failed: readonly ShownScenarioGrade[]): boolean {
  const judged = failed.filter(({ verdict }) => verdict !== 'not judged');
  // The verdict is that of the first failed seed. Another seed can have broken a rule before it reached the stub.
  const isStub = ({ verdict, violation, summary }: ShownScenarioGrade): boolean =>
    summary?.isUnwritten ?? (verdict === 'not written yet' && violation === null);
  return judged.length > 0 && judged.every(isStub);
}

/** True if a student's own run of the lab reaches a stub, because a public scenario does so without passing any seed. */
function hasPublicStub(scenarios: readonly ScenarioGrade[]): boolean {
  return scenarios.some(
    ({ verdict, passed, isPrivate }) => verdict === 'not written yet' && passed === 0 && !isPrivate,
  );
}

/** The fields that are the same in every summary. */
const NO_DETAILS = {
  kind: 'safety',
  virtualMs: 0,
  messages: 0,
  elections: 0,
  violation: null,
  failedSeeds: [],
} as const;

/**
 * Returns the failure that a summary may show, because it reveals no test: the submission does not load, or the grading
 * was interrupted. Its real scenario and seed are replaced.
 */
function revealableFailure(
  id: string,
  scenarios: readonly ScenarioGrade[],
  unloaded: RunVerdict | null,
): RunVerdict | null {
  const shown = unloaded ?? scenarios.find(isUnplayed)?.failure ?? null;
  return shown && { ...shown, scenario: id, seed: 1 };
}

/** Keeps one failed seed for each scenario. The other seeds stay hidden, so they can be used again. */
function withOneSeed(lab: LabGrade): LabGrade {
  const scenarios = lab.scenarios.map(({ note, ...scenario }) => {
    const shown = scenario.violation ?? scenario.failure;
    // A note names a seed, so it stays only if that reveals no second one.
    const keepsNote = note && (shown === null || shown.seed === note.seed);
    return {
      ...scenario,
      ...(keepsNote && { note }),
      failure: shown,
      failedSeeds: shown === null ? [] : [shown.seed],
    };
  });
  return { ...lab, scenarios };
}

/** Summarizes a lab as one scenario. */
function asOneScenario(lab: LabGrade): LabGrade {
  const unloaded = loadingErrorOf(lab);
  const { id, points, cap, scenarios } = lab;
  const sum = (of: (scenario: ScenarioGrade) => number): number =>
    scenarios.reduce((total, scenario) => total + of(scenario), 0);
  const failed = scenarios.filter(({ verdict }) => verdict !== 'passed');
  // "Not judged" here would say that the whole lab was not judged.
  const judged = failed.filter(({ verdict }) => verdict !== 'not judged');
  // A failure that costs points comes before one that is excused.
  const worst = judged.find((one) => !keepsPoints(one)) ?? judged[0];
  const failedVerdict = worst?.verdict ?? 'no progress';
  const { isUnwritten, ...facts } = summarize(scenarios);
  const isPlainlyUnwritten = isUnwritten && hasPublicStub(scenarios);
  const whole: ShownScenarioGrade = {
    ...NO_DETAILS,
    id,
    name: isPlainlyUnwritten ? 'all-tests' : 'hidden-tests',
    title: `All tests of lab ${id}, with hidden seeds`,
    points,
    earned: earnedBy(scenarios),
    seeds: sum(({ seeds }) => seeds),
    passed: sum(({ passed }) => passed),
    verdict: failed.length === 0 ? 'passed' : (unloaded?.verdict ?? failedVerdict),
    failure: revealableFailure(id, scenarios, unloaded),
    summary: { ...facts, ...(isPlainlyUnwritten && { isUnwritten }) },
  };
  return { ...lab, cap: cap === null ? null : { ...cap, scenario: id }, scenarios: [whole] };
}
