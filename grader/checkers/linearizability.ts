/**
 * Linearizability of a history of calls and answers: all clients see one and the same copy of the data.
 *
 * Raft paper §8; dissertation §6.3; Herlihy and Wing 1990. A history is linearizable if each operation can be given one
 * moment between its call and its answer, so that a single server that runs the operations at these moments gives the
 * same answers. This check knows nothing of Raft. It finds every fault that a client can notice, such as a read that
 * misses a write.
 *
 * A history is linearizable exactly when the history of each part of the service is (Herlihy and Wing: locality). So
 * each part is judged on its own, as in Porcupine, and one hard problem becomes several easy ones.
 */
import type { ServiceModel, TimedOperation } from './history.ts';
import { findOrder, type Misfit } from './linearization.ts';

/** The result of the check. */
export type Linearizability<O> =
  | { readonly verdict: 'ok' }
  /** No order of the operations explains all answers. */
  | { readonly verdict: 'illegal'; readonly part: string; readonly misfit: Misfit<O> }
  /** The search stopped after `steps` steps. The history may or may not be linearizable, so this is not a pass. */
  | { readonly verdict: 'unknown'; readonly part: string; readonly steps: number };

/**
 * Judges a history.
 *
 * @param stepsMax - The search stops after this many tries for one part. In the worst case, the time grows
 *   exponentially with the number of concurrent operations.
 */
export function checkLinearizable<Input, O extends TimedOperation<Input>>(
  model: ServiceModel<Input>,
  history: readonly O[],
  stepsMax: number,
): Linearizability<O> {
  let unknown: Linearizability<O> | null = null;
  for (const [part, operations] of partsOf(model, history)) {
    const found = findOrder(model, operations, stepsMax);
    if (found.verdict === 'illegal') return { ...found, part };
    if (found.verdict === 'unknown') unknown ??= { verdict: 'unknown', part, steps: stepsMax };
  }
  return unknown ?? { verdict: 'ok' };
}

function partsOf<Input, O extends TimedOperation<Input>>(
  model: ServiceModel<Input>,
  history: readonly O[],
): ReadonlyMap<string, readonly O[]> {
  const parts = new Map<string, O[]>();
  for (const operation of history) {
    const part = model.partOf(operation.input);
    const operations = parts.get(part);
    if (operations === undefined) parts.set(part, [operation]);
    else operations.push(operation);
  }
  return parts;
}
