/**
 * Before release 0.6.0, the rules in results and scenario files had no field `caps`. Such a rule caps a lab only where it
 * did then, so the points stay the same.
 */
import { isSafetyRule } from '../../checkers/harmless.ts';
import type { Rule } from '../../checkers/property.ts';
import type { Lab } from '../lab.ts';
import type { Scenario } from '../scenario.ts';

/**
 * True if a broken rule that has no field `caps` caps the lab. It must be a safety rule, and either belong to the lab's
 * properties or be broken in a safety scenario.
 *
 * @param kind - The kind of the scenario in which the rule was broken.
 */
export function capsWithoutField(rule: Rule, kind: Scenario['kind'], lab: Lab): boolean {
  return (
    isSafetyRule(rule) && (kind === 'safety' || lab.properties.some(({ id }) => id === rule.id))
  );
}
