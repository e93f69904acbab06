/**
 * The goals of a model that extends `spec/MCRaft.tla` or `spec/MCService.tla`: the end of its guide, and its witnesses.
 * `ModelGoals.tla` keeps the open goals in a register, and asserts at the end of a search that none is left.
 */
import { FiniteSet, Text, type Value } from '../values/value.ts';
import type { Model } from './model.ts';
import type { CheckResult, CheckSummary } from './outcome.ts';

/** Returns the goals that no state has reached so far; none for any other module. */
export function openGoals(model: Model): readonly string[] {
  const register = hasGoals(model) ? model.definition('OpenGoals') : null;
  return register === null ? [] : textsIn(model.machine.kept.get(register));
}

/** Returns whether the model allows an action, whose name can have a prefix: `MCRestart` is `Restart`. */
export function allowsAction(model: Model): (action: string) => boolean {
  if (!hasGoals(model)) return () => true;
  const allowed = textsIn(model.definition('AllowedActions'));
  return (action) => allowed.includes(action.replace(/^(MC|Wide)/, '')) || isOwn(action);
}

/** Makes a success with open goals a failure, and leaves out the actions that the model does not allow. */
export function withGoals<Summary extends CheckSummary>(model: Model, report: Summary): Summary {
  const missed = openGoals(model);
  const allows = allowsAction(model);
  const isVacuous = missed.length > 0 && isComplete(report.outcome);
  return {
    ...report,
    outcome: isVacuous ? { kind: 'vacuous', missed } : report.outcome,
    coverage: report.coverage.filter(({ name, generated }) => generated > 0 || allows(name)),
  };
}

function hasGoals({ modules }: Model): boolean {
  return modules.some(
    ({ name, text }) => /^MC(Raft|Service)$/.test(name) && text.includes('\nWatchGoals =='),
  );
}

/** True for an action that a model adds to those of `MCRaft.tla`. */
function isOwn(action: string): boolean {
  return !/^(MC|Wide|WatchGoals$)/.test(action);
}

function isComplete(outcome: CheckResult): boolean {
  if (outcome.kind === 'error') return outcome.error.reason.includes('"Never refuted:"');
  return outcome.kind === 'holds';
}

function textsIn(set: Value | null | undefined): string[] {
  const elements = set instanceof FiniteSet ? set.elements : [];
  return elements.flatMap((element) => (element instanceof Text ? [element.text] : [])).sort();
}
