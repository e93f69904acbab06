/** The one failure that a student should look at next. */
import { isSafetyRule } from '../../checkers/harmless.ts';
import type { Lab } from '../../run/lab.ts';
import { SAFETY_CAP, type ScenarioGrade } from '../../run/points.ts';
import { type Failure, failuresOf, rankOf, STALL_RANK } from '../../run/report/failures.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { PathStep } from './path.ts';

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
 * A student who is still writing a lab follows its steps, so the first step that fails comes first. Once the lab has more
 * points than the cap allows, its worst failure does. A habit gives way to all other failures, but not to a stub.
 * The grades are read in the handout's order, so the choices do not depend on the speed of the workers.
 */
export async function nextFailure(
  path: readonly PathStep[],
  player: StepPlayer,
): Promise<FailedStep | undefined> {
  const failed: FailedStep[] = [];
  /** The choice after the first step that fails. Later steps cannot replace it while the lab may be under construction. */
  let held: FailedStep | undefined;
  for (const { lab, step, scenarios } of path) {
    if (held !== undefined && lab !== held.lab) break;
    for (const scenario of scenarios) {
      // A search takes longer than the rest of its lab, so no report waits for it.
      if (held !== undefined && scenario.search !== undefined) held = worstOf(failed);
      const known = held ?? worstOf(failed);
      if (known !== undefined) await player.preview(known);
      const grade = await player.grade(lab, scenario);
      if (isExplainedBy(held, scenario, grade)) continue;
      if (grade.verdict !== 'passed') failed.push({ lab, step, grade });
      if (held === undefined && rankOfGrade(grade) < STALL_RANK) return worstOf(failed);
      if (held !== undefined && isUnderConstruction(lab, failed)) return held;
    }
    if (held !== undefined || failed.every(isHabit)) continue;
    held = worstOf(failed);
    if (isUnderConstruction(lab, failed)) return held;
  }
  return worstOf(failed);
}

/** Any failed run is worse than none. */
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

export function isHabit({ grade }: Pick<FailedStep, 'grade'>): boolean {
  return grade.failure?.isExcused === true;
}

/** A rule that an earlier step breaks is the likely cause if a search stalls, and that step teaches it. */
function isExplainedBy(
  earlier: FailedStep | undefined,
  { search }: Scenario,
  grade: ScenarioGrade,
): boolean {
  const hasStalled = search !== undefined && rankOfGrade(grade) === STALL_RANK;
  return hasStalled && Boolean(earlier?.grade.failure?.rule);
}

/** True if a lab reaches a stub, or its scenarios have lost more points than the cap would take. */
function isUnderConstruction(lab: Lab, failed: readonly FailedStep[]): boolean {
  const grades = failed.flatMap((one) => (one.lab === lab ? one.grade : []));
  const lost = grades.reduce((sum, { points, earned }) => sum + points - earned, 0);
  const isBlocked = ({ id, verdict, earned }: ScenarioGrade): boolean =>
    verdict === 'not written yet' || (lab.basis.includes(id) && earned === 0);
  return grades.some(isBlocked) || lost >= (100 - SAFETY_CAP) * (lab.scoring?.weight ?? 1);
}

/** Of equally bad failures, it is the first in the handout. */
function worstOf(failed: readonly FailedStep[]): FailedStep | undefined {
  return failed.toSorted((one, other) => rankOfGrade(one.grade) - rankOfGrade(other.grade))[0];
}

/** A stub has no run to show, so it comes last. */
function rankOfGrade(grade: ScenarioGrade | undefined): number {
  const [failure] = failuresOf(grade === undefined ? [] : [grade]);
  return failure === undefined ? Number.MAX_SAFE_INTEGER : rankOf(failure);
}
