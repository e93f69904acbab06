/**
 * Chooses the one failure that a student should fix next.
 *
 * A handout divides its lab into steps, each with some scenarios. A student who is still writing the lab follows these
 * steps, and should see the first one that fails. A student who has nearly finished should see the worst failure,
 * because a broken safety rule caps the lab's points. The order is that of `rankOf`: an unsafe step, a crash, a stall,
 * a harmless rule.
 */
import { isSafetyRule } from '../../checkers/harmless.ts';
import type { Lab } from '../../run/lab.ts';
import { SAFETY_CAP, type ScenarioGrade } from '../../run/points.ts';
import { type Failure, failuresOf, rankOf, STALL_RANK } from '../../run/report/failures.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { PathStep } from './path.ts';

/** A failed scenario, with its step of the handout. */
export interface FailedStep extends Pick<PathStep, 'lab' | 'step'> {
  readonly grade: ScenarioGrade;
}

export type ScenarioPlayer = (lab: Lab, scenario: Scenario) => Promise<ScenarioGrade>;

export interface StepPlayer {
  readonly grade: ScenarioPlayer;
  /** Gets the choice so far, before each further scenario. Only a worse failure replaces it. */
  preview(failed: FailedStep): Promise<void>;
}

/**
 * Goes through the steps in the handout's order, and returns the failure to fix next. The order is fixed, so the choice
 * does not depend on the speed of the workers.
 *
 * - In the first step that fails, an unsafe step or a crash is chosen at once. A habit alone does not make a step fail.
 * - If the lab is under construction, the worst failure up to the end of that step is chosen.
 * - Otherwise the search goes on to the end of the lab, and chooses its worst failure.
 */
export async function nextFailure(
  path: readonly PathStep[],
  player: StepPlayer,
): Promise<FailedStep | undefined> {
  const failed: FailedStep[] = [];
  /** The worst failure up to the first step that fails. It is the result if the lab proves to be under construction. */
  let firstStepChoice: FailedStep | undefined;
  for (const { lab, step, scenarios } of path) {
    if (firstStepChoice !== undefined && lab !== firstStepChoice.lab) break;
    for (const scenario of scenarios) {
      // A search takes longer than the rest of its lab, so show the worst failure so far before waiting for it.
      if (firstStepChoice !== undefined && scenario.search !== undefined)
        firstStepChoice = worstOf(failed);
      const known = firstStepChoice ?? worstOf(failed);
      if (known !== undefined) await player.preview(known);
      const grade = await player.grade(lab, scenario);
      if (isExplainedBy(firstStepChoice, scenario, grade)) continue;
      if (grade.verdict !== 'passed') failed.push({ lab, step, grade });
      if (firstStepChoice === undefined && rankOfGrade(grade) < STALL_RANK) return worstOf(failed);
      if (firstStepChoice !== undefined && isUnderConstruction(lab, failed)) return firstStepChoice;
    }
    if (firstStepChoice !== undefined || failed.every(isHabit)) continue;
    firstStepChoice = worstOf(failed);
    if (isUnderConstruction(lab, failed)) return firstStepChoice;
  }
  return worstOf(failed);
}

/** True if a failure should be fixed before another one. Any failed run is worse than no failure. */
export function isWorse(grade: ScenarioGrade, other: ScenarioGrade | undefined): boolean {
  return rankOfGrade(grade) < rankOfGrade(other);
}

/** `Fix 2B.14 first: it breaks a safety rule, while 2B.3 makes no progress.` */
export function explainOrder(grade: ScenarioGrade, replaced: ScenarioGrade): string {
  const [harm, other] = failuresOf([grade, replaced]).map(describeHarm);
  return isWorse(grade, replaced) && other !== undefined
    ? `Fix ${grade.id} first: it ${harm}, while ${replaced.id} ${other}.`
    : `Fix ${grade.id} first: it comes before ${replaced.id} in the lab.`;
}

function describeHarm({ result: { verdict, rule, isExcused, unfinished } }: Failure): string {
  if (unfinished !== undefined) return 'has no steps to show';
  if (verdict === 'no progress') return 'makes no progress';
  if (rule === null) return `ends with "${verdict}"`;
  if (isSafetyRule(rule)) return 'breaks a safety rule';
  if (rule.id === 'allowed-steps') return 'only differs from the specification';
  return isExcused ? 'breaks a rule, but goes on and passes' : 'loses points for a broken rule';
}

/** True if a scenario only breaks a harmless rule, and still earns its points. */
export function isHabit({ grade }: Pick<FailedStep, 'grade'>): boolean {
  return grade.failure?.isExcused === true;
}

/**
 * True if a search has stalled after an earlier step broke a rule. That rule is the likely cause, so the stall is
 * ignored.
 */
function isExplainedBy(
  earlier: FailedStep | undefined,
  { search }: Scenario,
  grade: ScenarioGrade,
): boolean {
  const hasStalled = search !== undefined && rankOfGrade(grade) === STALL_RANK;
  return hasStalled && Boolean(earlier?.grade.failure?.rule);
}

/**
 * True if the student is still writing a lab: it reaches a stub, a basic scenario earns nothing, or it has lost at
 * least as many points as the cap for a broken safety rule would take.
 */
function isUnderConstruction(lab: Lab, failed: readonly FailedStep[]): boolean {
  const grades = failed.flatMap((one) => (one.lab === lab ? one.grade : []));
  const lost = grades.reduce((sum, { points, earned }) => sum + points - earned, 0);
  const isBlocked = ({ id, verdict, earned }: ScenarioGrade): boolean =>
    verdict === 'not written yet' || (lab.basis.includes(id) && earned === 0);
  return grades.some(isBlocked) || lost >= (100 - SAFETY_CAP) * (lab.scoring?.weight ?? 1);
}

/** Returns the worst failure. Of equally bad ones, it takes the first in the handout. */
function worstOf(failed: readonly FailedStep[]): FailedStep | undefined {
  return failed.toSorted((one, other) => rankOfGrade(one.grade) - rankOfGrade(other.grade))[0];
}

/** A lower rank is worse. A grade without a failed run to show, such as that of a stub, comes last. */
function rankOfGrade(grade: ScenarioGrade | undefined): number {
  const [failure] = failuresOf(grade === undefined ? [] : [grade]);
  return failure === undefined ? Number.MAX_SAFE_INTEGER : rankOf(failure);
}
