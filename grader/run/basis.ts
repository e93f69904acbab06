/** Decides which basic scenarios a scenario depends on. */
import type { Lab } from './lab.ts';
import { earningSeeds, type ScenarioGrade, skipIfBasisFailed } from './points.ts';
import { firstStepFor } from './steps.ts';

/**
 * Returns the basis without the scenarios of later steps, so that the first steps of a lab earn their points.
 *
 * @param known - Grades, among which that of {@link Lab.needsCode} counts.
 */
export function basisOf(
  lab: Lab,
  scenario: string,
  known: readonly ScenarioGrade[] = [],
): readonly string[] {
  const { needsCode, scenarios } = lab;
  const isUnselected = needsCode !== undefined && scenarios.every(({ id }) => id !== needsCode);
  const lacksCode =
    isUnselected || known.some((one) => one.id === needsCode && earningSeeds(one) === 0);
  const step = firstStepFor(lab, [scenario]);
  if (step === null || (lacksCode && scenario !== needsCode)) return lab.basis;
  return lab.basis.filter((id) => (firstStepFor(lab, [id])?.number ?? 0) <= step.number);
}

/**
 * Applies {@link skipIfBasisFailed} to each grade of a lab.
 *
 * @param played - The grades of all labs, in their order.
 */
export function applyBasis(lab: Lab, played: readonly ScenarioGrade[]): ScenarioGrade[] {
  return played.flatMap((grade, at) =>
    lab.scenarios.some(({ id }) => id === grade.id)
      ? skipIfBasisFailed(grade, basisOf(lab, grade.id, played), played.slice(0, at))
      : [],
  );
}
