/** The one failure that a student should look at next. */
import type { Lab } from '../../run/lab.ts';
import { SAFETY_CAP, type ScenarioGrade } from '../../run/points.ts';
import { failuresOf, rankOf, STALL_RANK } from '../../run/report/failures.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { PathStep } from './path.ts';

export interface FailedStep extends PathStep {
  readonly grade: ScenarioGrade;
}

export interface StepPlayer {
  grade(lab: Lab, scenario: Scenario): Promise<ScenarioGrade>;
  /** Shows a failure that a worse one may replace. */
  preview(failed: FailedStep): Promise<void>;
}

/**
 * A student who is still writing a lab follows its steps, so the first step that fails comes first. Once the lab has more
 * points than the cap allows, its worst failure does. A habit waits for all other failures, but not for a stub.
 */
export async function nextFailure(
  path: readonly PathStep[],
  player: StepPlayer,
): Promise<FailedStep | undefined> {
  const failed: FailedStep[] = [];
  let first: FailedStep | undefined;
  for (const step of path) {
    if (first !== undefined && step.lab !== first.lab) break;
    for (const scenario of step.scenarios) {
      const grade = await player.grade(step.lab, scenario);
      if (grade.verdict !== 'passed') failed.push({ ...step, grade });
      if (first === undefined && rankOfStep({ grade }) < STALL_RANK) return { ...step, grade };
      if (first !== undefined && isUnderConstruction(first.lab, failed)) return first;
    }
    if (first !== undefined || failed.every(isHabit)) continue;
    first = worstOf(failed);
    if (first === undefined || isUnderConstruction(step.lab, failed)) return first;
    await player.preview(first);
  }
  return worstOf(failed);
}

function isHabit({ grade }: FailedStep): boolean {
  return grade.failure?.isExcused === true;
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
  return failed.toSorted((one, other) => rankOfStep(one) - rankOfStep(other))[0];
}

/** A stub has no run to show, so it comes last. */
function rankOfStep({ grade }: Pick<FailedStep, 'grade'>): number {
  const [failure] = failuresOf([grade]);
  return failure === undefined ? Number.MAX_SAFE_INTEGER : rankOf(failure);
}
