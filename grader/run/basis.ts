/**
 * Decides which scenarios of a lab earn nothing, because a basic scenario of that lab has failed.
 *
 * A server that does nothing breaks no rule, so without this file it would earn the points of all safety scenarios.
 * And a Raft that never elects a leader would get forty different reports on one mistake.
 *
 * The section "Basic scenarios" of `docs/look-up/rules.md` has seven rules. Each is quoted here, above its code.
 * Every function needs the results of one lab only, so a lab gets the same grade alone and with other labs.
 */
import { isDropped, type Lab } from './lab.ts';
import type { Scenario } from './scenario.ts';
import { earningSeeds, type ScenarioGrade } from './scenario-grade.ts';
import { firstStepFor } from './steps.ts';
import { earnsPoints, isKilled, isNotPlayed, resultWithoutRun, type Verdict } from './verdict.ts';

/**
 * Returns the grades of a lab as they count.
 *
 * @param lab - The lab, after a course file or a selection of scenarios has changed it.
 * @param grades - The grades that its scenarios have earned by their own runs.
 */
export function applyBasis(lab: Lab, grades: readonly ScenarioGrade[]): ScenarioGrade[] {
  return grades.map((grade) => judgeScenario(lab, grade, grades));
}

/**
 * Returns the grade of one scenario as it counts.
 *
 * @param grades - The lab's grades so far: those listed before this scenario, and those of {@link awaitedBy}.
 */
export function judgeScenario(
  lab: Lab,
  grade: ScenarioGrade,
  grades: readonly ScenarioGrade[],
): ScenarioGrade {
  // Such a scenario has no points to lose, and its own text says why the grader left it out.
  const wasLeftOut = hasFailed(grade) && isNotPlayed(grade.failure);
  if (wasLeftOut) return grade;
  return skipIfBasisFailed(grade, basisOf(lab, grade.id, grades), grades);
}

/** Rule 1: "A scenario _fails_ if none of its seeds earns points." */
function hasFailed(grade: ScenarioGrade): boolean {
  return earningSeeds(grade) === 0;
}

/**
 * Rule 2: "A failed scenario _makes no progress_ if the code does not finish it. If a broken rule ended a run, the
 * grader repeats that run without checking the rules, to see whether the code would have finished."
 *
 * `past-failures.ts` repeats the run, and sets `isStalled` if it still does not finish.
 */
export function makesNoProgress(grade: ScenarioGrade): boolean {
  const { violation } = grade;
  const isRuleTheOnlyObstacle = violation !== null && violation.isStalled !== true;
  return hasFailed(grade) && !isRuleTheOnlyObstacle;
}

/**
 * Returns the ids of the basic scenarios that a scenario depends on, by rules 3 and 4.
 *
 * @param grades - The lab's grades so far. Without that of {@link Lab.needsCode}, that scenario counts as passed.
 */
export function basisOf(
  lab: Lab,
  scenario: string,
  grades: readonly ScenarioGrade[] = [],
): readonly string[] {
  const [firstBasic] = lab.basis;
  const needsFirstBasic = scenario !== lab.needsCode && lacksNewCode(lab, grades);
  return lab.basis
    .filter((basic) => basic !== scenario)
    .filter(
      (basic) => isInStepOrLater(lab, scenario, basic) || (basic === firstBasic && needsFirstBasic),
    );
}

/**
 * Rule 3: "A scenario _depends on_ each basic scenario that belongs to the same step of the handout, or to an earlier
 * step. A private scenario is in no step, and depends on all basic scenarios of its lab."
 */
function isInStepOrLater(lab: Lab, scenario: string, basic: string): boolean {
  const step = firstStepFor(lab, [scenario]);
  const basicStep = firstStepFor(lab, [basic]);
  // No step of a handout names a private scenario.
  if (step === null || basicStep === null) return true;
  return step.number >= basicStep.number;
}

/**
 * Rule 4: "If a lab's test for new code fails, all its other scenarios depend on the first basic scenario, even those
 * of earlier steps. The same holds if `--scenario` leaves that test out."
 */
function lacksNewCode({ needsCode, scenarios }: Lab, grades: readonly ScenarioGrade[]): boolean {
  if (needsCode === undefined) return false;
  const isLeftOut = !scenarios.some(({ id }) => id === needsCode);
  return isLeftOut || grades.some((grade) => grade.id === needsCode && hasFailed(grade));
}

/**
 * Returns the scenarios that a grading must wait for, before it judges the next one. Rule 4 needs the test for new code,
 * which the lab can list late. Its result matters only after a basic scenario has failed.
 */
export function awaitedBy(lab: Lab, grades: readonly ScenarioGrade[]): readonly Scenario[] {
  const hasBasicFailed = grades.some((grade) => lab.basis.includes(grade.id) && hasFailed(grade));
  return hasBasicFailed ? lab.scenarios.filter(({ id }) => id === lab.needsCode) : [];
}

/**
 * Returns the grade of a scenario as it counts: without points, and usually "not judged", if a basic scenario that it
 * depends on has failed.
 *
 * @param basis - The ids of the basic scenarios that it depends on.
 * @param earlier - The grades so far, which include those of the basic scenarios.
 */
export function skipIfBasisFailed(
  grade: ScenarioGrade,
  basis: readonly string[],
  earlier: readonly ScenarioGrade[],
): ScenarioGrade {
  const failedBasics = earlier.filter((one) => basis.includes(one.id) && hasFailed(one));
  return hasFailed(grade)
    ? judgeWithoutPoints(grade, failedBasics)
    : judgeWithPoints(grade, failedBasics);
}

/**
 * Rule 5: "If a basic scenario makes no progress, the scenarios that depend on it earn nothing, and are "not judged".
 * If it only breaks a rule, they keep their points."
 */
function judgeWithPoints(
  grade: ScenarioGrade,
  failedBasics: readonly ScenarioGrade[],
): ScenarioGrade {
  const cause = failedBasics.find(makesNoProgress);
  if (cause === undefined) return grade;
  if (keepsVerdict(grade)) return { ...grade, earned: 0, failedBasis: cause.id };
  return markNotJudged(grade, cause);
}

/**
 * Rule 6: "If a basic scenario fails in any way, and a scenario that depends on it fails too, the second one is "not
 * judged". Both failures probably have the same cause, so the student should fix the basic scenario first."
 */
function judgeWithoutPoints(
  grade: ScenarioGrade,
  failedBasics: readonly ScenarioGrade[],
): ScenarioGrade {
  const [cause] = failedBasics;
  if (cause === undefined || keepsVerdict(grade)) return grade;
  return markNotJudged(grade, cause);
}

/**
 * Rule 7: "The verdict "not judged" never replaces one of these: a broken rule that costs the scenario points, a
 * function that is not written yet, and forbidden or nondeterministic code."
 */
function keepsVerdict({ verdict, violation }: ScenarioGrade): boolean {
  if (violation !== null) return !earnsPoints(violation);
  return !REPLACED_VERDICTS.has(verdict);
}

/** The verdicts that "not judged" replaces. */
const REPLACED_VERDICTS: ReadonlySet<Verdict> = new Set([
  'passed',
  'no progress',
  'crashed',
  'endless loop',
  'out of budget',
  'inconclusive',
]);

/** Returns a grade whose failure names the basic scenario. The scenario's own failure moves to `ownFailure`. */
function markNotJudged(grade: ScenarioGrade, cause: ScenarioGrade): ScenarioGrade {
  // A result must name a seed, although this one has no run.
  const seed = grade.failure?.seed ?? cause.failure?.seed ?? 1;
  const text = `not judged, because ${cause.id} ${cause.name} failed`;
  const result = resultWithoutRun({ scenario: grade.id, seed }, 'not judged', text);
  const { recording: _, ...failure } = result;
  const marked: ScenarioGrade = {
    ...grade,
    verdict: 'not judged',
    earned: 0,
    failure,
    failedBasis: cause.id,
  };
  const ownFailure = grade.failure;
  return ownFailure !== null && hasRunToShow(grade) ? { ...marked, ownFailure } : marked;
}

/** True if any run of a scenario has started. Code that does not load has none, and the basic scenario names its error. */
function hasRunToShow(grade: ScenarioGrade): boolean {
  const hasEvents = (grade.failure?.events ?? 0) > 0;
  return hasEvents || isKilled(grade.failure) || !hasFailed(grade);
}

/** True if the rules above need the result of a scenario even if a course drops it. It then runs without points. */
export function isNeeded({ basis, needsCode, droppableBasis = [] }: Lab, id: string): boolean {
  const decidesOthers = basis.includes(id) || id === needsCode;
  return decidesOthers && !droppableBasis.includes(id);
}

/** Removes the scenarios that a course has dropped from a lab's grades, unless their failure explains lost points. */
export function withoutDropped(lab: Lab, grades: readonly ScenarioGrade[]): ScenarioGrade[] {
  const hasUnjudged = grades.some(({ failedBasis }) => failedBasis !== undefined);
  function explainsLoss(grade: ScenarioGrade): boolean {
    const wasInterrupted = grade.failure?.unfinished === 'interrupted';
    if (!hasFailed(grade) || wasInterrupted) return false;
    // Killed runs of a basic scenario also make the grader leave out others, which are then not marked "not judged".
    const isStalledBasic = lab.basis.includes(grade.id) && makesNoProgress(grade);
    return hasUnjudged || isStalledBasic;
  }
  return grades.filter((grade) => !isDropped(lab, grade.id) || explainsLoss(grade));
}
