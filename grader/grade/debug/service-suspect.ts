/** Chooses the step of a failed run of lab 3 to look at, and the part of its result that the broken rule is about. */
import type { ClientStepEvent, ServiceRecording } from '../../service/event.ts';
import { isNodeCall, type NodeCallEvent } from '../../service/replay.ts';
import { sameJson } from '../../trace/json.ts';
import type { StepToExplain } from './step-lines.ts';
import { invalidPartIn } from './suspect.ts';

export interface SuspectCall extends Pick<StepToExplain, 'path' | 'effect' | 'remark'> {
  readonly event: NodeCallEvent;
}

/** Returns `null` if no step stands out, as in most runs without progress. */
export function suspectCallOf({ events, ended }: ServiceRecording): SuspectCall | null {
  const calls = events.filter(isNodeCall);
  if (ended.verdict === 'no progress') return sleepingClient(calls);
  const event = calls.at(-1);
  if (event === undefined || !['wrong', 'crashed'].includes(ended.verdict)) return null;
  if (event.kind === 'fault') return { event, path: invalidPartIn(ended.text) };
  switch (ended.rule?.id) {
    case 'linearizability':
      return replyOf(event, calls) ?? returnOf(event);
    case 'one-return':
      return returnOf(event);
    case 'replicas-agree':
    case 'only-the-log-writes':
      return { event, path: ['state', 'replicated'] };
    default:
      // The rules about costs are about no single step.
      return ended.verdict === 'crashed' ? { event, path: null } : null;
  }
}

/** The step of a service that sent the packet on which a client returned. */
function replyOf(
  { node, input, sentAt }: NodeCallEvent,
  calls: readonly NodeCallEvent[],
): SuspectCall | null {
  const event = calls.find(({ n }) => n === sentAt);
  if (input.type !== 'receive' || event?.kind !== 'service') return null;
  // A packet from before the call cannot answer it, so the client should not have taken it.
  const call = calls.findLast((one) => one.node === node && one.input.type === 'call');
  if (call !== undefined && event.n < call.n) return null;
  const at = event.effects.findIndex(
    (one) => one.type === 'send' && sameJson(one.packet, input.packet),
  );
  return at < 0 ? null : { event, path: ['effects', `${at}`], effect: 'the reply' };
}

function returnOf(event: NodeCallEvent): SuspectCall {
  const effects = event.kind === 'client' ? event.effects : [];
  const at = effects.findLastIndex(({ type }) => type === 'return' || type === 'giveUp');
  return at < 0
    ? { event, path: null }
    : { event, path: ['effects', `${at}`], effect: `its \`${effects[at]?.type}\`` };
}

/** The step since which a client with an open call has had no timer. */
function sleepingClient(calls: readonly NodeCallEvent[]): SuspectCall | null {
  const asleep = new Map<string, ClientStepEvent>();
  const armed = new Set<string>();
  const open = new Set<string>();
  for (const event of calls) {
    if (event.kind !== 'client') continue;
    const { node, input, effects } = event;
    if (input.type === 'call') open.add(node);
    if (input.type === 'timeout') armed.delete(node);
    for (const { type } of effects) {
      if (type === 'setTimer') armed.add(node);
      if (type === 'return' || type === 'giveUp') open.delete(node);
    }
    if (armed.has(node) || !open.has(node)) asleep.delete(node);
    else if (!asleep.has(node)) asleep.set(node, event);
  }
  const [event] = asleep.values();
  const remark = 'left its client with an open call, and without a timer';
  return event === undefined ? null : { event, path: null, remark };
}
