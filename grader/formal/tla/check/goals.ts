/**
 * Fails a check that passes only because too little has happened. For example, "at most one leader" is trivially true
 * in a model that never elects one.
 *
 * A model that extends `spec/MCRaft.tla` or `spec/MCService.tla` therefore has goals: it must reach the end of its
 * guide, and refute its witnesses. The specification tracks them itself, in `ModelGoals.tla`. It stores the names of
 * the goals that are still open with `TLCSet`, under the key `OpenGoals`. At the end of a search, it asserts that none
 * is left.
 */
import { FiniteSet, Text, type Value } from '../values/value.ts';
import type { Model } from './model.ts';
import type { CheckResult, CheckSummary } from './outcome.ts';

/** The prefix under which a model wraps an action: the `MC` of `MCRestart`, or the `Wide` of `WideRestart`. */
const WRAPPER_PREFIX = /^(MC|Wide)/;

/** The action in which a model updates its open goals. */
const GOAL_ACTION = 'WatchGoals';

/** Returns the goals that no state has reached so far; none for any other module. */
export function openGoals(model: Model): readonly string[] {
  const key = hasGoals(model) ? model.definition('OpenGoals') : null;
  return key === null ? [] : textsIn(model.machine.kept.get(key));
}

/**
 * Returns a test of whether the model's constants and guide allow an action at all. If they do not, it is no surprise
 * that the action is never taken. Models wrap actions under names such as `MCRestart` or `WideRestart`, and
 * `AllowedActions` lists them without that prefix.
 */
export function allowsAction(model: Model): (action: string) => boolean {
  if (!hasGoals(model)) return () => true;
  const allowed = textsIn(model.definition('AllowedActions'));
  return (action) => allowed.includes(action.replace(WRAPPER_PREFIX, '')) || isAddedByModel(action);
}

/**
 * Adjusts a report to the goals. A check without a violation becomes `vacuous` if goals are still open. Actions that
 * the model does not allow are left out of the coverage, so that they are not listed as never taken.
 */
export function withGoals<Summary extends CheckSummary>(model: Model, report: Summary): Summary {
  const missed = openGoals(model);
  const allows = allowsAction(model);
  const isVacuous = missed.length > 0 && endedWithoutViolation(report.outcome);
  return {
    ...report,
    outcome: isVacuous ? { kind: 'vacuous', missed } : report.outcome,
    coverage: report.coverage.filter(({ name, generated }) => generated > 0 || allows(name)),
  };
}

/** True if the model uses a module `MCRaft` or `MCService`, and that module defines the action for the goals. */
function hasGoals({ modules }: Model): boolean {
  return modules
    .filter(({ name }) => name === 'MCRaft' || name === 'MCService')
    .some(({ text }) => text.includes(`\n${GOAL_ACTION} ==`));
}

/** True for an action that a model adds to the standard ones, which are `MC...`, `Wide...` and `WatchGoals`. */
function isAddedByModel(action: string): boolean {
  return !WRAPPER_PREFIX.test(action) && action !== GOAL_ACTION;
}

/** True if the check ran to its end and found no violation. The failed assertion of `ModelGoals.tla` counts as that. */
function endedWithoutViolation(outcome: CheckResult): boolean {
  if (outcome.kind === 'error') return outcome.error.reason.includes('"Never refuted:"');
  return outcome.kind === 'holds';
}

/** Returns the strings in a TLA+ set, sorted. */
function textsIn(set: Value | null | undefined): string[] {
  const elements = set instanceof FiniteSet ? set.elements : [];
  return elements.flatMap((element) => (element instanceof Text ? [element.text] : [])).sort();
}
