/**
 * Explains a reply that no order of the calls allows.
 *
 * The grader cannot see why a service gave a reply. So it changes the history in the ways in which services go wrong,
 * and names only those changes after which the history is linearizable.
 */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import type { ServiceModel } from '../../checkers/history.ts';
import { findOrder } from '../../checkers/linearization.ts';
import { canonical, sameJson } from '../../trace/json.ts';
import { type ClientCall, callText, valueText } from './call-words.ts';

/** The limits of the explanation: the tries for one history, the latest calls to suspect, and the outputs to name. */
const STEPS_MAX = 20_000;
const SUSPECTS_MAX = 16;
const OUTPUTS_MAX = 3;

export interface ReplyExplanation {
  /** The outputs that the call could have returned. */
  readonly possible: readonly Json[];
  /** A call that returned before this one began, and whose effect or output the reply ignores. */
  readonly missed: ClientCall | undefined;
  /** A write whose second execution would explain the reply. */
  readonly repeated: ClientCall | undefined;
  /** Another call that got the same reply, if nothing else explains it. */
  readonly confused: ClientCall | undefined;
}

/**
 * Returns sentences such as `c1's get("x") returned "aa", but it must return "a". The reply fits a store that ran c1's
 * append("x", "a") twice.`
 *
 * @param calls - All calls of the run so far. They are linearizable without the reply of `last`, which is one of them.
 */
export function impossibleReply(
  model: ServiceModel<Operation>,
  calls: readonly ClientCall[],
  last: ClientCall,
): string {
  const { possible, missed, repeated, confused } = explainReply(model, calls, last);
  const faults = [
    ...(missed === undefined ? [] : [missedText(missed)]),
    ...(repeated === undefined
      ? []
      : [`ran ${repeated === last ? 'this call' : callText(repeated)} twice`]),
  ];
  return [
    `${callText(last)} returned ${valueText(last.answer?.output ?? null)}, but ${possibleText(possible)}.`,
    ...(faults.length === 0 ? [] : [`The reply fits a store that ${faults.join(', or that ')}.`]),
    ...(confused === undefined ? [] : [`The reply fits another call: ${callText(confused)}.`]),
  ].join(' ');
}

function missedText(call: ClientCall): string {
  const reply = call.input.type === 'get' ? ` ${valueText(call.answer?.output ?? null)}` : '';
  const verb = call.input.type === 'get' ? 'is older than' : 'missed';
  return `${verb} ${callText(call)}, which returned${reply} before this call began`;
}

/** `it must return "a" or "ab"` */
export function possibleText(possible: readonly Json[]): string {
  const texts = possible.slice(0, OUTPUTS_MAX).map(valueText);
  if (possible.length > OUTPUTS_MAX) return `it must return a value such as ${texts.join(' or ')}`;
  return texts.length === 0
    ? 'no order of the calls explains that'
    : `it must return ${texts.join(' or ')}`;
}

/** See {@link impossibleReply} for the parameters. */
export function explainReply(
  model: ServiceModel<Operation>,
  calls: readonly ClientCall[],
  last: ClientCall,
): ReplyExplanation {
  const others = calls.filter((call) => call !== last && call.input.key === last.input.key);
  const fits = (...history: readonly ClientCall[]): boolean =>
    findOrder(model, history, STEPS_MAX).verdict === 'ok';
  const earlier = others
    .filter((call) => returnOf(call) < last.calledAt)
    .sort((one, other) => returnOf(other) - returnOf(one))
    .slice(0, SUSPECTS_MAX);
  // The reply is stale if the call could have begun earlier. A write is lost if it need not have happened.
  const missed =
    earlier.find((call) => fits(...others, { ...last, calledAt: returnOf(call) })) ??
    earlier.find((call) => fits(...others.filter((one) => one !== call), last));
  const repeated = [last, ...others.toReversed()]
    .filter(({ input }) => input.type !== 'get')
    .slice(0, SUSPECTS_MAX)
    .find((call) => fits(...others, last, { ...call, answer: null }));
  const isExplained = missed !== undefined || repeated !== undefined;
  return {
    possible: possibleOutputs(model, others, last),
    missed,
    repeated,
    confused: isExplained ? undefined : callWithSameReply(model, calls, last),
  };
}

function returnOf({ answer }: ClientCall): number {
  return answer?.at ?? Number.POSITIVE_INFINITY;
}

/** The failing search tries the call in every state that it can meet. Each output there is then checked on its own. */
function possibleOutputs(
  model: ServiceModel<Operation>,
  others: readonly ClientCall[],
  last: ClientCall,
): readonly Json[] {
  const input = { ...last.input };
  const outputs = new Map<string, Json>();
  const step: typeof model.step = (state, operation) => {
    const result = model.step(state, operation);
    if (operation === input) outputs.set(canonical(result.output), result.output);
    return result;
  };
  const search = findOrder({ ...model, step }, [...others, { ...last, input }], STEPS_MAX);
  if (search.verdict === 'unknown') return [];
  return [...outputs.values()].filter((output) => {
    const answered = { ...last, answer: { at: returnOf(last), output } };
    return findOrder(model, [...others, answered], STEPS_MAX).verdict !== 'illegal';
  });
}

/** The client's previous call or a concurrent one, if it has returned this output, or could return it on a new key. */
function callWithSameReply(
  model: ServiceModel<Operation>,
  calls: readonly ClientCall[],
  last: ClientCall,
): ClientCall | undefined {
  const others = calls.filter((call) => call !== last);
  const previous = others.filter(({ client }) => client === last.client).slice(-1);
  const concurrent = others.filter((call) => returnOf(call) > last.calledAt);
  return [...previous, ...concurrent].find(({ input, answer }) =>
    sameJson((answer ?? model.step(model.init, input)).output, last.answer?.output),
  );
}
