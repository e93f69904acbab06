/**
 * The scoring rules of earlier releases. A course file changes a stored grade by the rules of the kit that graded it.
 *
 * Release 0.1.0 had a forfeit in place of the cap. Up to 0.4.0, harmless rules capped too. Before 0.6.0, no rule said
 * whether it caps. In 0.9.0, a selection of scenarios paid the deduction of a whole lab.
 */
import { isSafetyRule } from '../../../checkers/harmless.ts';
import { type Lab, moduleOf } from '../../../run/lab.ts';
import {
  deductionOf,
  earnedBy,
  type LabBase,
  type LabGrade,
  type ScenarioGrade,
} from '../../../run/points.ts';
import type { Rescoring } from '../rescoring.ts';

/**
 * True if a selection of scenarios has paid more than its share of the deduction.
 *
 * @param whole - The points of the whole lab, with the stored weight.
 */
export function paysWholeDeduction(stored: LabGrade, whole: number, base: LabBase): boolean {
  return (stored.deduction ?? 0) > deductionOf(stored, whole, base.harmlessCost);
}

/** The stored cap, or the forfeit in its place. */
export function causeOfCap(stored: LabGrade): { readonly scenario: string } | null | undefined {
  return stored.cap ?? stored.forfeit;
}

/**
 * True if the kit that graded would have capped the lab for this scenario.
 *
 * @param first - The scenario for which it did cap the lab.
 */
export function wouldHaveCapped(
  grade: ScenarioGrade,
  first: ScenarioGrade | undefined,
  { lab, kit }: Rescoring,
): boolean {
  const isStrict = kit === '0.4.0' || !isSafetyRule(first?.violation?.rule);
  return (isStrict || isSafetyRule(grade.violation?.rule)) && caps(grade, lab);
}

/** If a rule does not say whether it caps, the lab's properties do, and the own rules of a safety scenario. */
function caps({ id, kind, violation }: ScenarioGrade, lab: Lab): boolean {
  const rule = violation?.rule;
  if (!rule || moduleOf(lab) !== null) return false;
  const scenario = lab.scenarios.find((one) => one.id === id);
  const hasOwnRules = kind === 'safety' && !scenario?.isSpecified && !scenario?.search;
  return rule.caps ?? (hasOwnRules || lab.properties.some((one) => one.id === rule.id));
}

/**
 * Applies the forfeit to a rescored lab. Returns `null` if the lab gets a cap instead: if the stored grade knows no
 * forfeit, or if the course sets a cap.
 */
export function forfeitAsStored(
  stored: LabGrade,
  uncapped: LabGrade,
  unsafe: ScenarioGrade | undefined,
  courseCap: number | null,
): LabGrade | null {
  const keepsForfeit = stored.forfeit !== undefined && courseCap === null;
  return keepsForfeit ? withForfeit(uncapped, unsafe) : null;
}

/** A broken safety rule costs the points of all safety scenarios. */
function withForfeit(lab: LabGrade, unsafe: ScenarioGrade | undefined): LabGrade {
  const rule = unsafe?.violation?.rule;
  if (unsafe === undefined || !rule) return { ...lab, forfeit: null };
  const points = earnedBy(lab.scenarios.filter(({ kind }) => kind === 'safety'));
  const earned = earnedBy(lab.scenarios.filter(({ kind }) => kind !== 'safety'));
  return { ...lab, earned, cap: null, forfeit: { points, scenario: unsafe.id, rule } };
}
