/** The lost points of a lab, by cause. Pass a redacted grade, and the reasons reveal nothing that it hides. */
import { isSafetyRule } from '../../checkers/harmless.ts';
import {
  chargedIn,
  harmlessRulesOf,
  type LabGrade,
  lostBy,
  lostByKind,
  type ScenarioGrade,
} from '../points.ts';
import { isNotPlayed } from '../verdict.ts';
import { isUnloaded } from './failure-text.ts';
import { visible } from './visible.ts';
import { counted } from './words.ts';

export interface Loss {
  readonly kind: keyof ReturnType<typeof lostByKind>;
  readonly points: number;
  /** `−6 points: 2A.3 and 2A.11 broke a safety rule (one-vote-per-term).` */
  readonly text: string;
}

/** Returns the losses, largest first. With the earned points, they add up to the points of the lab. */
export function lossesOf(lab: LabGrade): Loss[] {
  if (lab.points > 0 && isUnloadedLab(lab))
    return [loss('scenarios', lab.points, 'no scenario could run')];
  const causes = new Map<string, readonly ScenarioGrade[]>();
  for (const scenario of lab.scenarios.filter(({ earned, points }) => earned < points)) {
    const cause = describeCause(scenario, lab);
    causes.set(cause, [...(causes.get(cause) ?? []), scenario]);
  }
  const { cap, deduction } = lostByKind(lab);
  return [
    loss('cap', cap, describeCap(lab)),
    ...[...causes].map(([cause, all]) =>
      loss('scenarios', lostBy(all), `${listScenarios(all, lab)} ${cause}`),
    ),
    loss('deduction', deduction, describeDeduction(lab)),
  ]
    .filter(({ points }) => points > 0)
    .sort((one, other) => other.points - one.points);
}

export function lossLines(lab: LabGrade): string[] {
  return lossesOf(lab).map(({ text }) => text);
}

function loss(kind: Loss['kind'], points: number, reason: string): Loss {
  return { kind, points, text: visible(`−${counted(points, 'point')}: ${reason}.`) };
}

function isUnloadedLab({ earned, scenarios }: LabGrade): boolean {
  const judged = scenarios.filter(
    (one) => one.verdict !== 'not judged' && !isNotPlayed(one.failure),
  );
  return (
    earned === 0 &&
    judged.length > 0 &&
    judged.every(({ failure }) => failure && isUnloaded(failure))
  );
}

/** A scenario whose seeds fail in several ways counts for the failure that its report shows. */
function describeCause(scenario: ScenarioGrade, lab: LabGrade): string {
  const { id, verdict, failedBasis, violation, failure } = scenario;
  const run = violation ?? failure;
  if (run === null || hiddenName(id, lab) !== null) return 'did not pass';
  if (failedBasis !== undefined) return `earned nothing, because ${failedBasis} failed`;
  if (isNotPlayed(run) || isUnloaded(run) || verdict === 'not judged') return 'did not run';
  if (run.rule === null) return `failed (${run.verdict})`;
  const isUnsafe = (lab.cap ?? lab.forfeit) && isSafetyRule(run.rule);
  return `broke a ${isUnsafe ? 'safety ' : ''}rule (${run.rule.id})`;
}

function describeCap(lab: LabGrade): string {
  const { scenario = '', points } = lab.cap ?? lab.forfeit ?? {};
  const effect = lab.cap ? `the lab is capped at ${points}` : 'no safety scenario counts';
  return `${effect}, because ${hiddenName(scenario, lab) ?? scenario} broke a safety rule`;
}

function describeDeduction(lab: LabGrade): string {
  const failed = lab.scenarios.filter(({ verdict }) => verdict !== 'passed');
  const [hidden] = failed.flatMap(({ id }) => hiddenName(id, lab) ?? []);
  const rules = harmlessRulesOf(chargedIn(failed)).join(', ');
  const named = `(${rules}${hidden ? `, and any in ${hidden}` : ''})`;
  return `the deduction for broken rules ${rules === '' ? `in ${hidden}` : named}`;
}

const SCENARIOS_SHOWN = 3;

function listScenarios(all: readonly ScenarioGrade[], lab: LabGrade): string {
  const shown = all.slice(0, SCENARIOS_SHOWN).map(({ id }) => hiddenName(id, lab) ?? id);
  const rest = all.length - shown.length;
  const last = rest > 0 ? `${rest} more` : shown.pop();
  return [shown.join(', '), last].filter(Boolean).join(' and ');
}

/** The name of a sum of scenarios, see `class/formats/redact.ts`; `null` for a single scenario. */
function hiddenName(id: string, lab: LabGrade): string | null {
  if (id === lab.id) return 'hidden tests';
  return id === `${lab.id}.private` ? 'private scenarios' : null;
}
