/** Collects the clients' calls from the events of a run, and finds the call that the run's failure is about. */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { RunEnding } from '../../trace/event.ts';
import type { ServiceEvent } from '../event.ts';
import type { ClientCall } from './call-words.ts';
import { causeOf, type ReplyCause } from './cause.ts';
import { possibleOutputs } from './impossible-reply.ts';
import type { ServiceMoment } from './moments.ts';

export interface RecordedCall extends ClientCall {
  /** The number of the event in which the client gave up or crashed. */
  readonly abandonedAt?: number;
}

interface ReplyExplanation {
  /** The outputs that the call could have returned. */
  readonly possible: readonly Json[];
  /** `null` if the run supports no guess. */
  readonly cause: ReplyCause | null;
}

/** A call that returned an impossible reply, or never returned. */
export interface FailedCall {
  readonly call: RecordedCall;
  /** `null` if it never returned. */
  readonly explanation: ReplyExplanation | null;
}

/** All calls, in the order in which they began. */
export function callsIn(events: readonly ServiceEvent[]): readonly RecordedCall[] {
  const calls: RecordedCall[] = [];
  /** For each client, the place of its open call in `calls`. */
  const open = new Map<string, number>();
  const end = (client: string, how: Partial<RecordedCall>): void => {
    const place = open.get(client) ?? -1;
    const call = calls[place];
    if (call !== undefined) calls[place] = { ...call, ...how };
    open.delete(client);
  };
  for (const event of events) {
    if (event.kind === 'crash') end(event.node, { abandonedAt: event.n });
    if (event.kind !== 'client' && event.kind !== 'fault') continue;
    const { node: client, input, n } = event;
    if (input.type === 'call') {
      open.set(client, calls.length);
      calls.push({ client, input: input.operation, calledAt: n, answer: null });
    }
    for (const effect of event.kind === 'client' ? event.effects : []) {
      if (effect.type === 'return') end(client, { answer: { at: n, output: effect.output } });
      if (effect.type === 'giveUp') end(client, { abandonedAt: n });
    }
  }
  return calls;
}

/** True if a call has no reply, and its client still waits for one. */
export function isOpen({ answer, abandonedAt }: RecordedCall): boolean {
  return !answer && abandonedAt === undefined;
}

/** Finds the call that never returned, or that returned an impossible reply. Returns `null` for any other failure. */
export function failedCallOf(
  moments: readonly ServiceMoment[],
  calls: readonly RecordedCall[],
  ended: RunEnding,
): FailedCall | null {
  if (ended.verdict === 'no progress') {
    // `since` is the event that began the call.
    const call = calls.find((one) => isOpen(one) && one.calledAt === ended.since);
    return call === undefined ? null : { call, explanation: null };
  }
  if (ended.rule?.id !== 'linearizability') return null;
  // A run is cut off after its first impossible reply, so that is the last reply.
  const last = Math.max(...calls.map(({ answer }) => answer?.at ?? 0));
  const call = calls.find(({ answer }) => answer?.at === last);
  if (call === undefined) return null;
  const cause = causeOf(call, calls, moments);
  return { call, explanation: { possible: possibleOutputs(calls, call), cause } };
}

/** The calls to show with a failed one: those on its key, and the call that caused the failure, whatever its key. */
export function relatedCalls(
  calls: readonly RecordedCall[],
  { call, explanation }: FailedCall,
): readonly RecordedCall[] {
  return calls.filter(
    (one) => one.input.key === call.input.key || one === explanation?.cause?.call,
  );
}
