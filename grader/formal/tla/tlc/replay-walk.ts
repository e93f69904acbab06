/**
 * Shortens the counterexample of a random walk by playing it again without some steps, and without random guards. Each
 * remaining step becomes the most similar one that is possible, so the result is a behaviour of the specification.
 */
import type { Model } from '../check/model.ts';
import { type CheckResult, evaluationError, type TraceState } from '../check/outcome.ts';
import { StateCheck } from '../check/state-check.ts';
import { definitionsOf } from '../mistakes/expressions.ts';
import { show } from '../values/print.ts';
import { FiniteSet, Func, type Value } from '../values/value.ts';
import type { Job } from './models.ts';

type BrokenWalk = Extract<CheckResult, { readonly property: string }>;

/** A step that shares less of its changes with the wanted one counts as another step. */
const SIMILARITY_MIN = 0.3;

/** Returns the job of a model in which each `Chance` comes true, and `OneOf` offers all elements. */
export function withoutChance(job: Job, { modules }: Model): Job {
  const names = modules.flatMap(definitionsOf).map(({ name }) => name);
  if (!names.includes('Chance') || !names.includes('OneOf')) return job;
  const text = `---- MODULE Replay ----\nEXTENDS ${job.root}\nCertain(p) == TRUE\nAllOf(set) == set\n====\n`;
  const config = `${job.config}\nCONSTANTS Chance <- Certain OneOf <- AllOf\n`;
  return { ...job, root: 'Replay', config, modules: { ...job.modules, 'Replay.tla': text } };
}

/** Leaves out ever fewer consecutive steps, as long as the same property is violated. */
export function replayedWalk(model: Model, walk: BrokenWalk): BrokenWalk {
  let shortest = walk;
  for (let length = Number.POSITIVE_INFINITY; shortest.trace.length < length; ) {
    length = shortest.trace.length;
    for (let size = length >> 1; size > 0; size >>= 1) {
      for (let end = length; end > size; end = Math.min(end - size, shortest.trace.length))
        shortest = without(model, shortest, end - size, end) ?? shortest;
    }
  }
  return shortest;
}

/** Plays a walk without the steps into the states from `start` up to `end`; `null` if its property then holds. */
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
    let reason = '';
    search.only = action;
    search.found = () => {
      check.made();
      const state = check.last();
      reason = check.broken(property)?.reason() ?? '';
      const score = reason === '' ? similarity(wanted, stepChanges(now, state.values)) : 2;
      if (score >= SIMILARITY_MIN) options.push({ state, score });
      return reason !== '';
    };
    machine.set(now, []);
    machine.next.fill(undefined);
    try {
      model.next();
    } catch (error) {
      evaluationError(error);
      return null;
    }
    const [best] = options.sort((one, other) => other.score - one.score);
    if (best !== undefined) trace.push(best.state);
    if (reason !== '') return { ...walk, reason, trace };
  }
  return null;
}

function similarity(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const common = [...one].filter((change) => other.has(change)).length;
  return common / (one.size + other.size - common);
}

function stepChanges(before: readonly Value[], after: readonly Value[]): ReadonlySet<string> {
  return new Set(after.flatMap((value, n) => changes(`${n}`, before[n], value)));
}

/** Names each changed part of a value, with and without its content. Indexes are left out, because they shift. */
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
  const [was, is] = [old instanceof FiniteSet ? old.elements : [], value.elements];
  const only = (sign: string, some: readonly Value[], others: readonly Value[]) =>
    some.flatMap((one) => (others.includes(one) ? [] : changes(path + sign, undefined, one)));
  return [...only('+', is, was), ...only('-', was, is)];
}
