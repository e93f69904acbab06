/**
 * Groups the failures of a class that probably have the same cause, so that each cause is explained once.
 *
 * Within a lab, failures are grouped by broken rule and handler, or by verdict and handler if no rule was broken. "No
 * progress" has many causes, so those failures are also split by scenario. Groups with the same submissions are merged,
 * because one bug often has several effects. Unwritten handlers do not count as failures.
 */

import { unplayable } from '../../grade/formats/test-result.ts';
import type { LabGrade } from '../../run/points.ts';
import { isNotPlayed, type Verdict } from '../../run/verdict.ts';
import type { StoredSubmission } from '../directory.ts';

/** One way in which a lab fails. */
export interface FailureReason {
  /** The id of a rule or a verdict, such as `one-vote-per-term` or `no progress`. */
  readonly name: string;
  /** The broken rule and its section of the paper; empty if no rule was broken. */
  readonly sentence: string;
  readonly handlers: ReadonlySet<string>;
  /** The ids of the scenarios. */
  readonly scenarios: ReadonlySet<string>;
}

export interface FailureGroup {
  readonly lab: LabGrade['id'];
  readonly reasons: readonly FailureReason[];
  /** The names of the submissions. */
  readonly members: ReadonlySet<string>;
}

/** Returns all groups, sorted by lab and then by size, largest first. */
export function failureGroups(all: readonly StoredSubmission[]): readonly FailureGroup[] {
  const playable = all.filter(({ results }) => unplayable(results) === null);
  const labs = [...new Set(playable.flatMap(({ results }) => results.labs.map(({ id }) => id)))];
  return labs.sort().flatMap((lab) => groupsOf(lab, playable));
}

function groupsOf(lab: LabGrade['id'], all: readonly StoredSubmission[]): readonly FailureGroup[] {
  // First, collects the submissions that fail for each reason.
  const reasons = new Map<string, GrowingReason>();
  for (const { id, results } of all) {
    const scenarios = results.labs.filter((one) => one.id === lab).flatMap((one) => one.scenarios);
    for (const scenario of scenarios) {
      const run = scenario.violation ?? scenario.failure;
      if (run === null || isNotPlayed(run) || UNFINISHED.has(scenario.verdict)) continue;
      const { rule, handler, verdict } = run;
      const name = rule?.id ?? verdict;
      const key = JSON.stringify([name, handler, verdict === 'no progress' ? scenario.id : '']);
      const sentence = rule === null ? '' : `${rule.sentence} (${rule.paper})`;
      const reason = reasons.get(key) ?? {
        name,
        sentence,
        handlers: new Set(handler === null ? [] : [handler]),
        scenarios: new Set(),
        members: new Set(),
      };
      reasons.set(key, reason);
      reason.scenarios.add(scenario.id);
      reason.members.add(id);
    }
  }
  // Then, joins the reasons that have the same submissions. Within a group, reasons with the same name become one.
  const groups = new Map<
    string,
    Omit<FailureGroup, 'reasons'> & { readonly reasons: GrowingReason[] }
  >();
  for (const reason of reasons.values()) {
    const { members, name } = reason;
    const key = JSON.stringify([...members]);
    const group = groups.get(key) ?? { lab, reasons: [], members };
    groups.set(key, group);
    const same = group.reasons.find((one) => one.name === name);
    if (same === undefined) {
      group.reasons.push(reason);
      continue;
    }
    for (const scenario of reason.scenarios) same.scenarios.add(scenario);
    for (const handler of reason.handlers) same.handlers.add(handler);
  }
  return [...groups.values()]
    .map((group) => ({ ...group, reasons: group.reasons.sort(bySize) }))
    .sort((one, other) => other.members.size - one.members.size || byName(one, other));
}

interface GrowingReason extends FailureReason {
  readonly handlers: Set<string>;
  readonly scenarios: Set<string>;
  readonly members: Set<string>;
}

const UNFINISHED: ReadonlySet<Verdict> = new Set(['not judged', 'not written yet']);

function bySize(one: FailureReason, other: FailureReason): number {
  return other.scenarios.size - one.scenarios.size || (one.name < other.name ? -1 : 1);
}

function byName({ reasons: [one] }: FailureGroup, { reasons: [other] }: FailureGroup): number {
  return (one?.name ?? '') < (other?.name ?? '') ? -1 : 1;
}
