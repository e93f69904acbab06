/**
 * Turns the scoring of earlier releases into data: the `base` of a lab, from which rescoring starts. So a course file
 * gives a stored grade the points that its own kit would have given.
 *
 * | releases       | differ from today's                                                 | field of the base       |
 * | -------------- | ------------------------------------------------------------------- | ----------------------- |
 * | 0.1.0          | a broken rule cost the points of all safety scenarios               | `excludesSafety`        |
 * | up to 0.3.2    | no course files, and so no points for private scenarios             | `isAllPublic`           |
 * | up to 0.5.0    | a rule did not say whether it caps; up to 0.4.0, harmless ones did  | `cappedBy`              |
 * | 0.4.0 to 0.7.0 | only the points after a course's weights were stored                | `points`, `otherPoints` |
 * | 0.9.0          | a grading of only some scenarios paid the whole lab's deduction     | `paysWholeDeduction`    |
 */
import { sum } from '../../base/sum.ts';
import { isSafetyRule } from '../../checkers/harmless.ts';
import { deductionOf, type LabBase } from '../../run/points.ts';
import { releasedPoints } from './released-labs.ts';
import type { OldLab, OldScenario } from './stored-results.ts';

/** The facts that tell which release graded a lab. */
export interface GradeOrigin {
  /** The version of the results file. */
  readonly format: number;
  /** The version of the kit in the folder's manifest. Single grades can be older, because a regrade keeps some. */
  readonly kit: string | undefined;
  /** True for a release before 0.4.0. Only these did not name their version of Node.js. */
  readonly isBeforeCourses: boolean;
}

/** The cap and the deduction of all releases that did not store them. */
const SAFETY_CAP = 70;
const HARMLESS_COST = { each: 2, most: 20 };

/** In all other labs of those releases, the first scenario is the basic one. */
const LABS_WITHOUT_BASIS = ['2S', '3C'];

/** The rules that those releases checked in every scenario. */
const PROPERTIES: readonly string[] =
  `append-consistency apply-order client-answers commit-rule durability
  election-safety follower-commit gives-up-only-if-evicted honest-acks honest-requests last-applied leader-append-only
  leader-completeness leader-has-quorum linearizability log-changes log-matching message-term monotonic
  one-change-under-way one-return one-server-at-a-time one-vote-per-term only-applied-is-taken only-leaders-append
  only-the-log-writes replicas-agree response-answers-request snapshots stale-messages state-machine-safety step-down
  up-to-date-votes`.split(/\s+/);

/** The names of the safety scenarios without a script, and so without rules of their own. */
const WITHOUT_SCRIPT = ['allowed-steps', 'search'];

export function recoverBase(lab: OldLab, origin: GradeOrigin): LabBase {
  const base = { harmlessCost: HARMLESS_COST, ...(lab.base ?? lookUpBase(lab, origin)) };
  const cappedBy = findCappingScenarios(lab, origin);
  return {
    ...base,
    ...(lab.forfeit !== undefined && { excludesSafety: true }),
    ...(origin.isBeforeCourses && { isAllPublic: true }),
    ...(cappedBy && { cappedBy }),
    ...(paysWholeDeduction(lab, base) && { paysWholeDeduction: true }),
  };
}

/** Returns the base of a lab that stored none. A lab that fits no known release has its own points as its base. */
function lookUpBase(lab: OldLab, origin: GradeOrigin): NonNullable<OldLab['base']> {
  const { id, weight = 1, scenarios } = lab;
  const publicOnes = scenarios.filter(({ isPrivate }) => !isPrivate);
  const ownPoints = Object.fromEntries(publicOnes.map((one) => [one.id, one.points / weight]));
  const [points = lab.basePoints ?? ownPoints, ...otherPoints] = possiblePoints(lab, origin);
  const basis = LABS_WITHOUT_BASIS.includes(id) ? [] : [`${id}.1`];
  return { points, ...(otherPoints.length > 0 && { otherPoints }), safetyCap: SAFETY_CAP, basis };
}

/** Returns the points that the lab's scenarios can have had, the most likely first. */
function possiblePoints(lab: OldLab, origin: GradeOrigin): readonly LabBase['points'][] {
  if (origin.isBeforeCourses) return [];
  const ofFormat = releasedPoints(lab, origin.format);
  // Otherwise a later kit has rescored a file of version 2, and copied this lab unchanged.
  const possible = ofFormat.length > 0 ? ofFormat : releasedPoints(lab, 2);
  // Both 0.4.0 and 0.5.0 wrote version 2, and some of their labs differ.
  return origin.kit === '0.5.0' ? possible.toReversed() : possible;
}

/** Returns the scenarios that cap a lab whose rules do not say so; `null` if they do, or if the lab has no cap. */
function findCappingScenarios(lab: OldLab, { kit }: GradeOrigin): readonly string[] | null {
  const cause = lab.scenarios.find(({ id }) => id === (lab.cap ?? lab.forfeit)?.scenario);
  const lacksCaps = ({ violation, isPrivate }: OldScenario): boolean =>
    !isPrivate && Boolean(violation?.rule) && violation?.rule?.caps === undefined;
  if (cause === undefined || !lab.scenarios.some(lacksCaps)) return null;
  // If a harmless rule has capped the lab, the kit that graded was one in which such rules did.
  const harmlessRulesCap = kit === '0.4.0' || !isSafetyRule(cause.violation?.rule);
  const caps = ({ name, kind, violation }: OldScenario): boolean => {
    const rule = violation?.rule;
    if (!rule || !(harmlessRulesCap || isSafetyRule(rule))) return false;
    const hasOwnRules = kind === 'safety' && !WITHOUT_SCRIPT.includes(name);
    return rule.caps ?? (hasOwnRules || PROPERTIES.includes(rule.id));
  };
  return lab.scenarios.filter(caps).map(({ id }) => id);
}

/** True if the stored deduction is that of a whole lab, and more than the share of the graded scenarios. */
function paysWholeDeduction(lab: OldLab, { points, harmlessCost }: LabBase): boolean {
  const labPoints = sum(Object.values(points)) * (lab.weight ?? 1);
  const share = deductionOf(lab, labPoints, harmlessCost);
  const whole = deductionOf(lab, lab.points, harmlessCost);
  return lab.deduction === whole && whole > share;
}
