/**
 * Rules that a run can break although `Raft.tla` allows every step of it.
 *
 * The specification only says what may happen: `Init /\ [][Next]_vars`. Each property of the labs says whether it is in
 * the specification. A scenario's own rule counts as specified only if the scenario tests safety.
 */
import { durability, safetyProperties } from '../../checkers/index.ts';
import { keepsATimer } from '../../checkers/properties/keeps-a-timer.ts';
import { withHarmlessParts } from '../../checkers/property.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { RunVerdict } from '../../run/verdict.ts';

/** The rule that a run has broken. */
export interface BrokenRule {
  /** The id of a property or of a rule of the scenario. */
  readonly rule: string;
  /** The kind of the scenario. */
  readonly kind: Scenario['kind'];
}

/** The rule that a failed run has broken; `null` if it broke none. */
export function brokenRule(
  { kind }: Pick<Scenario, 'kind'>,
  { rule }: Pick<RunVerdict, 'rule'>,
): BrokenRule | null {
  return rule === null ? null : { rule: rule.id, kind };
}

const LEFT_OPEN = {
  safety: null,
  liveness: 'says what may happen, but not what must happen',
  efficiency: 'says what may happen, but not what it may cost',
} as const;

/** Explains why the specification does not cover a rule; `null` if it does. */
export function unspecified({ rule, kind }: BrokenRule): string | null {
  const property = withHarmlessParts([...safetyProperties, durability, keepsATimer]).find(
    ({ id }) => id === rule,
  );
  const leftOpen = property === undefined ? LEFT_OPEN[kind] : (property.unspecified ?? null);
  if (leftOpen === null) return null;
  return `${rule} is a rule of the labs and not of Raft.tla, which ${leftOpen}.`;
}
