/**
 * Shortens the counterexample of a random walk through Raft.
 *
 * A walk is random, so it cannot be played again without a step. But a step reads only its server and one message.
 * It stays possible as long as these two are the same, whatever else is left out.
 */
import type { Model } from '../tla/check/model.ts';
import type { CheckResult, TraceState } from '../tla/check/outcome.ts';
import { ValueError } from '../tla/error.ts';
import { funcOf } from '../tla/values/table.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { FIELDS } from './server.ts';
import { type SpecState, specStates, variable } from './spec-state.ts';
import { field, items, set } from './values.ts';

/** A step may change these variables and still be left out. No step of `Raft.tla` reads the last two. */
const LOCAL: readonly string[] = [...FIELDS, 'messages', 'lastStep', 'connected'];

interface WalkStep {
  readonly action: string | null;
  readonly before: SpecState;
  readonly after: SpecState;
}

/** Leaves out each step without which the last step still breaks the same property. */
export function shorterWalk(model: Model, outcome: CheckResult): CheckResult {
  const { variables } = model.machine;
  if (outcome.kind !== 'invariant' && outcome.kind !== 'step') return outcome;
  if (model.alias !== null || !LOCAL.every((name) => variables.includes(name))) return outcome;
  const [first = {}, ...rest] = specStates(outcome.trace, variables);
  let steps: readonly WalkStep[] = rest.map((after, n) => {
    return { action: outcome.trace[n + 1]?.action ?? null, before: rest[n - 1] ?? first, after };
  });
  let shortest = outcome;
  // Another round can leave out a step whose message is now in the network anyway.
  for (let length = Number.POSITIVE_INFINITY; steps.length < length; ) {
    length = steps.length;
    // Backwards, because a step can go only after the steps that depend on it.
    for (const step of steps.slice(0, -1).reverse()) {
      const isLocal = (name: string): boolean =>
        LOCAL.includes(name) || step.before[name] === step.after[name];
      if (!variables.every(isLocal)) continue;
      const fewer = steps.filter((other) => other !== step);
      const trace = replayed(first, fewer);
      const reason = trace && brokenAtEnd(model, outcome.property, trace);
      if (trace && reason !== null) [steps, shortest] = [fewer, { ...outcome, reason, trace }];
    }
  }
  return shortest;
}

/** The states of these steps; `null` if one of them is no longer possible. */
function replayed(first: SpecState, steps: readonly WalkStep[]): TraceState[] | null {
  const trace: TraceState[] = [{ action: null, values: Object.values(first) }];
  let state: SpecState | null = first;
  for (const step of steps) {
    state = taken(state, step);
    if (state === null) return null;
    trace.push({ action: step.action, values: Object.values(state) });
  }
  return trace;
}

function taken(state: SpecState, { before, after }: WalkStep): SpecState | null {
  const last = variable(after, 'lastStep');
  const [now = [], was = [], is = []] = [state, before, after].map((one) =>
    items(variable(one, 'messages')),
  );
  const input = field(last, 'input');
  if (was.includes(input) && !now.includes(input)) return null;
  const kept = now.filter((m) => is.includes(m) || !was.includes(m));
  const next: Record<string, Value> = {
    ...after,
    messages: set([...kept, ...is.filter((m) => !was.includes(m))]),
  };
  for (const name of FIELDS) {
    const [mine, old, result] = [state[name], before[name], after[name]];
    if (!(mine instanceof Func && old instanceof Func && result instanceof Func)) return null;
    const own = mine.domain.indexOf(field(last, 'server'));
    const isUsed = (n: number): boolean => n === own || old.values[n] !== result.values[n];
    if (mine.values.some((value, n) => isUsed(n) && value !== old.values[n])) return null;
    next[name] = funcOf(
      mine.domain,
      mine.values.map((value, n) => (isUsed(n) ? (result.values[n] ?? value) : value)),
    );
  }
  return next;
}

/** The reason why a property does not hold in the last step; `null` if it holds. */
function brokenAtEnd(model: Model, property: string, trace: readonly TraceState[]): string | null {
  model.machine.set(trace.at(-2)?.values ?? [], trace.at(-1)?.values ?? []);
  try {
    const all = [...model.invariants, ...model.steps];
    return all.find(({ name, holds }) => name === property && !holds())?.reason() ?? null;
  } catch (error) {
    if (error instanceof ValueError) return null;
    throw error;
  }
}
