/**
 * Linearizability of the calls of a run.
 *
 * If a history is linearizable, so is each beginning of it. So one search at the end judges every return. Only if that
 * fails, a bisection finds the first return that no order explains.
 */
import { checkLinearizable } from '../../checkers/linearizability.ts';
import type { ClientStepEvent } from '../event.ts';
import { storeModel } from '../model.ts';
import type { ClientCall } from '../report/call-words.ts';
import { impossibleReply } from '../report/impossible-reply.ts';
import type { LateFault, ServiceProperty } from './property.ts';

/** The tries of the search for one key. */
const STEPS_MAX = 200_000;

export const linearizability: ServiceProperty = {
  id: 'linearizability',
  sentence:
    'Each operation takes effect exactly once, at some moment between its call and its return.',
  paper: '§8',
  caps: true,
  reason:
    'A client has got a result that no single server could give: a stale value, a lost write, or a repeated write.',
  watch() {
    const calls: ClientCall[] = [];
    /** For each client, the place of its last call. */
    const places = new Map<string, number>();
    const returns: ClientStepEvent[] = [];
    return {
      client(event) {
        const { n, node: client, input, effects } = event;
        if (input.type === 'call') {
          places.set(client, calls.length);
          calls.push({ client, input: input.operation, calledAt: n, answer: null });
        }
        for (const effect of effects) {
          if (effect.type !== 'return') continue;
          const place = places.get(client) ?? -1;
          const call = calls[place];
          // The rule `one-return` judges a return without an open call.
          if (call === undefined || call.answer !== null) continue;
          calls[place] = { ...call, answer: { at: n, output: effect.output } };
          returns.push(event);
        }
        return null;
      },
      end: () => firstFault(calls, returns),
    };
  },
};

/** Finds the first return that no order of the calls explains; `null` if the whole history is linearizable. */
function firstFault(
  calls: readonly ClientCall[],
  returns: readonly ClientStepEvent[],
): LateFault | null {
  const last = returns.at(-1);
  if (last === undefined) return null;
  const whole = checkLinearizable(storeModel, historyAt(calls, last), STEPS_MAX);
  if (whole.verdict === 'ok') return null;
  if (whole.verdict === 'unknown') {
    const text = `too many calls on the key ${JSON.stringify(whole.part)} overlap to check their order`;
    return { verdict: 'inconclusive', event: last, text };
  }
  // Bisect: the history up to `returns[most]` is always known to be illegal.
  let [least, most] = [0, returns.length - 1];
  while (least < most) {
    const middle = Math.floor((least + most) / 2);
    const history = historyAt(calls, returns[middle] as ClientStepEvent);
    if (checkLinearizable(storeModel, history, STEPS_MAX).verdict === 'illegal') most = middle;
    else least = middle + 1;
  }
  const event = returns[most] as ClientStepEvent;
  const history = historyAt(calls, event);
  const call = history.find(({ answer }) => answer?.at === event.n) as ClientCall;
  return { verdict: 'wrong', event, text: impossibleReply(history, call) };
}

/** The calls as they were right after an event. */
function historyAt(calls: readonly ClientCall[], { n }: ClientStepEvent): readonly ClientCall[] {
  return calls
    .filter(({ calledAt }) => calledAt <= n)
    .map((call) => ((call.answer?.at ?? 0) > n ? { ...call, answer: null } : call));
}
