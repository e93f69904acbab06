/** Describes a reply that no order of the calls allows. `cause.ts` looks for its cause. */
import type { Json } from '../../../skeleton/contract/index.ts';
import { findOrder } from '../../checkers/linearization.ts';
import { canonical } from '../../trace/json.ts';
import { storeModel } from '../model.ts';
import { type ClientCall, callText, valueText } from './call-words.ts';

/** The limits of the description: the tries for one history, and the outputs to name. */
const STEPS_MAX = 20_000;
const OUTPUTS_MAX = 3;

/**
 * Returns a sentence such as `c1's get("x") returned "aa", but it must return "a".`
 *
 * @param calls - All calls of the run so far. They are linearizable without the reply of `last`, which is one of them.
 */
export function impossibleReply(calls: readonly ClientCall[], last: ClientCall): string {
  const possible = possibleText(possibleOutputs(calls, last));
  return `${callText(last)} returned ${valueText(last.answer?.output ?? null)}, but ${possible}.`;
}

/** `it must return "a" or "ab"` */
export function possibleText(possible: readonly Json[]): string {
  const texts = possible.slice(0, OUTPUTS_MAX).map(valueText);
  if (possible.length > OUTPUTS_MAX) return `it must return a value such as ${texts.join(' or ')}`;
  return texts.length === 0
    ? 'no order of the calls explains that'
    : `it must return ${texts.join(' or ')}`;
}

/** True if these calls on one key are linearizable. */
export function hasOrder(history: readonly ClientCall[]): boolean {
  return findOrder(storeModel, history, STEPS_MAX).verdict === 'ok';
}

/** The number of the event in which a call returned; infinite if it did not. */
export function returnOf({ answer }: ClientCall): number {
  return answer?.at ?? Number.POSITIVE_INFINITY;
}

/** Returns the outputs with which the call `last` would have been linearizable; none if the search is too long. */
export function possibleOutputs(calls: readonly ClientCall[], last: ClientCall): readonly Json[] {
  const others = calls.filter((call) => call !== last && call.input.key === last.input.key);
  // Collect candidates first. The search for an order fails, so it tries the call in every state that it can reach. We
  // note the model's output each time, and recognize the call by this copy of its operation.
  const input = { ...last.input };
  const outputs = new Map<string, Json>();
  const step: typeof storeModel.step = (state, operation) => {
    const result = storeModel.step(state, operation);
    if (operation === input) outputs.set(canonical(result.output), result.output);
    return result;
  };
  const search = findOrder({ ...storeModel, step }, [...others, { ...last, input }], STEPS_MAX);
  if (search.verdict === 'unknown') return [];
  // Keep the candidates with which the other calls still fit.
  return [...outputs.values()].filter((output) => {
    const answered = { ...last, answer: { at: returnOf(last), output } };
    return findOrder(storeModel, [...others, answered], STEPS_MAX).verdict !== 'illegal';
  });
}
