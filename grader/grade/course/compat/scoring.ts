/**
 * The scoring rules of earlier releases. When a course file gives a stored grade other points, the rules of the kit
 * that graded it still apply.
 *
 * Today, a broken safety rule caps the points of a lab, and a broken harmless rule costs a deduction. These releases
 * differ:
 *
 * - 0.1.0 had a "forfeit" in place of the cap: a broken safety rule cost the points of all safety scenarios.
 * - Up to 0.4.0, harmless rules capped the lab too.
 * - Before 0.6.0, a rule had no field `caps`, which says whether it caps the lab.
 * - In 0.9.0, a grading of only some scenarios paid the deduction of the whole lab, and not just its share.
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
 * True if the stored deduction is larger than today's rules allow. Then release 0.9.0 has charged some scenarios the
 * deduction of the whole lab.
 *
 * @param whole - The points of the whole lab, with the stored weight.
 */
export function paysWholeDeduction(stored: LabGrade, whole: number, base: LabBase): boolean {
  return (stored.deduction ?? 0) > deductionOf(stored, whole, base.harmlessCost);
}

/** Returns the stored cap, or the forfeit of 0.1.0. Both name the scenario that broke a safety rule. */
export function causeOfCap(stored: LabGrade): { readonly scenario: string } | null | undefined {
  return stored.cap ?? stored.forfeit;
}

/**
 * True if the kit that graded would have capped the lab for this scenario.
 *
 * @param storedCause - The scenario for which it did cap the lab.
 */
export function wouldHaveCapped(
  grade: ScenarioGrade,
  storedCause: ScenarioGrade | undefined,
  { lab, kit }: Rescoring,
): boolean {
  // If a harmless rule caused the stored cap, the kit that graded was one in which such rules capped.
  const harmlessRulesCap = kit === '0.4.0' || !isSafetyRule(storedCause?.violation?.rule);
  const isRuleSevereEnough = harmlessRulesCap || isSafetyRule(grade.violation?.rule);
  return isRuleSevereEnough && breaksCappingRule(grade, lab);
}

/**
 * True if a scenario broke a rule that caps the lab. A rule without the field `caps` does so if it is a property of the
 * lab, or if a safety scenario checks it in its own script. Nothing caps a lab about a TLA+ module.
 */
function breaksCappingRule({ id, kind, violation }: ScenarioGrade, lab: Lab): boolean {
  const rule = violation?.rule;
  if (!rule || moduleOf(lab) !== null) return false;
  const scenario = lab.scenarios.find((one) => one.id === id);
  const hasOwnRules = kind === 'safety' && !scenario?.isSpecified && !scenario?.search;
  const isPropertyOfLab = lab.properties.some((property) => property.id === rule.id);
  return rule.caps ?? (hasOwnRules || isPropertyOfLab);
}

/**
 * Applies the forfeit of 0.1.0 to a rescored lab. Returns `null` if the lab gets a cap instead, because the stored
 * grade is from a later release, or because the course sets a cap.
 *
 * @param unsafe - The scenario that broke a safety rule, if any.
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

/** Takes the points of all safety scenarios away, if `unsafe` broke a rule. */
function withForfeit(lab: LabGrade, unsafe: ScenarioGrade | undefined): LabGrade {
  const rule = unsafe?.violation?.rule;
  if (unsafe === undefined || !rule) return { ...lab, forfeit: null };
  const points = earnedBy(lab.scenarios.filter(({ kind }) => kind === 'safety'));
  const earned = earnedBy(lab.scenarios.filter(({ kind }) => kind !== 'safety'));
  return { ...lab, earned, cap: null, forfeit: { points, scenario: unsafe.id, rule } };
}
