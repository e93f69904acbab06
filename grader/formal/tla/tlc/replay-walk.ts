/**
 * Shortens the counterexample that a random walk through a model has found. It leaves out some steps, and replays the
 * later ones. A later step may no longer be possible as it was, so it becomes the most similar possible step of the
 * same action, or is skipped. The result is therefore still a behaviour of the specification.
 */
import type { Model } from '../check/model.ts';
import { type CheckResult, evaluationError, type TraceState } from '../check/outcome.ts';
import { StateCheck } from '../check/state-check.ts';
import { definitionsOf } from '../mistakes/expressions.ts';
import { show } from '../values/print.ts';
import { FiniteSet, Func, type Value } from '../values/value.ts';
import type { Job } from './models.ts';

type BrokenWalk = Extract<CheckResult, { readonly property: string }>;

/** A step can stand in for the wanted one only if their similarity, from 0 to 1, is at least this. */
const SIMILARITY_MIN = 0.3;

/** The score of a step that violates the property. It beats any other, because a similarity is at most 1. */
const VIOLATION_SCORE = 2;

/**
 * Returns a job without random choices, so that a replay can take every step. In it, each guard `Chance(p)` is true,
 * and `OneOf(set)` offers all elements in place of a random one.
 */
export function withoutChance(job: Job, { modules }: Model): Job {
  const names = modules.flatMap(definitionsOf).map(({ name }) => name);
  if (!names.includes('Chance') || !names.includes('OneOf')) return job;
  const text = `---- MODULE Replay ----\nEXTENDS ${job.root}\nCertain(p) == TRUE\nAllOf(set) == set\n====\n`;
  const config = `${job.config}\nCONSTANTS Chance <- Certain OneOf <- AllOf\n`;
  return { ...job, root: 'Replay', config, modules: { ...job.modules, 'Replay.tla': text } };
}

/**
 * Returns a shorter walk that violates the same property. It tries to leave out blocks of steps: first half of the
 * walk, then a quarter, and so on down to single steps. It repeats all that until the walk gets no shorter.
 */
export function replayedWalk(model: Model, walk: BrokenWalk): BrokenWalk {
  let shortest = walk;
  let length: number;
  do {
    length = shortest.trace.length;
    for (let size = Math.floor(length / 2); size > 0; size = Math.floor(size / 2)) {
      // Go through the blocks from the end. The walk can shrink meanwhile, so `end` must stay inside it.
      for (let end = length; end > size; end = Math.min(end - size, shortest.trace.length))
        shortest = without(model, shortest, end - size, end) ?? shortest;
    }
  } while (shortest.trace.length < length);
  return shortest;
}

/**
 * Replays a walk without the steps that lead to its states `start` to `end - 1`. Returns the new walk up to the
 * violation; `null` if the property now holds, or if an expression has no value.
 */
function without(model: Model, walk: BrokenWalk, start: number, end: number): BrokenWalk | null {
  const { machine, search } = model;
  const check = new StateCheck(model);
  const property = [...model.invariants, ...model.steps].filter(
    ({ name }) => name === walk.property,
  );
  const trace = walk.trace.slice(0, start);
  for (const [n, { action, values }] of walk.trace.slice(end).entries()) {
    const wanted = stepChanges(walk.trace[end + n - 1]?.values ?? [], values);
    const now = trace.at(-1)?.values ?? [];
    const options: { readonly state: TraceState; readonly score: number }[] = [];
    // Why the property is violated; empty while it holds.
    let reason = '';
    // `model.next()` below calls `found` for each successor by this action. A result of true ends that search.
    search.only = action;
    search.found = () => {
      check.made();
      const state = check.last();
      reason = check.broken(property)?.reason() ?? '';
      const score =
        reason === '' ? similarity(wanted, stepChanges(now, state.values)) : VIOLATION_SCORE;
      if (score >= SIMILARITY_MIN) options.push({ state, score });
      return reason !== '';
    };
    // Put the checker into the last state of the new walk, with no next state chosen yet.
    machine.set(now, []);
    machine.next.fill(undefined);
    try {
      model.next();
    } catch (error) {
      evaluationError(error); // Rethrows any error that is not about a value.
      return null;
    }
    const [best] = options.sort((one, other) => other.score - one.score);
    if (best !== undefined) trace.push(best.state);
    if (reason !== '') return { ...walk, reason, trace };
  }
  return null;
}

/** Returns the number of changes that two steps share, divided by the number that either has (the Jaccard index). */
function similarity(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const common = [...one].filter((change) => other.has(change)).length;
  return common / (one.size + other.size - common);
}

function stepChanges(before: readonly Value[], after: readonly Value[]): ReadonlySet<string> {
  return new Set(after.flatMap((value, n) => changes(`${n}`, before[n], value)));
}

/**
 * Describes how a value has changed, as texts that can be compared. Each changed part gives two, such as `3.s1` and
 * `3.s1=5`, so a step that changes the same part to another value is still similar. Indexes of sequences are left out
 * of the path, because they shift when steps are removed.
 */
function changes(path: string, old: Value | undefined, value: Value): readonly string[] {
  if (old === value) return [];
  if (value instanceof Func) {
    return value.domain.elements.flatMap((key, n) => {
      const was = old instanceof Func ? old.values[old.domain.indexOf(key)] : undefined;
      const part = typeof key === 'number' ? path : `${path}.${show(key)}`;
      return changes(part, was, value.values[n] ?? value);
    });
  }
  if (!(value instanceof FiniteSet)) return [path, `${path}=${show(value)}`];
  // For a set, describe the members that were added (`+`) and those that were removed (`-`).
  const [was, is] = [old instanceof FiniteSet ? old.elements : [], value.elements];
  const only = (sign: string, some: readonly Value[], others: readonly Value[]) =>
    some.flatMap((one) => (others.includes(one) ? [] : changes(path + sign, undefined, one)));
  return [...only('+', is, was), ...only('-', was, is)];
}
