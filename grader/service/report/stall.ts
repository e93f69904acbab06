/**
 * Explains a stall: a run in which a client's call never returns.
 *
 * Such a run ends with seconds of retries that all look alike. This file marks those repetitions, so that a report can
 * leave them out, and finds the step at which a retry gets stuck. A moment is an event with its context.
 */
import { counted } from '../../base/text/words.ts';
import { millisecondsText } from '../../run/report/stall/cluster-summary.ts';
import { nameOf } from '../../trace/server-name.ts';
import { armedTimers } from './armed-timers.ts';
import type { RecordedCall } from './calls.ts';
import { packetOf, type ServiceMoment } from './moments.ts';
import { serversAt } from './servers.ts';

/** The number of times that each kind of step is shown, so that the reader sees the repetition. */
const ROUNDS_SHOWN = 2;

/** The handouts allow pauses of up to 1 s. One of this length takes a good part of the 10 s that a call has. */
const LONG_PAUSE_MS = 2_000;

export interface ServiceStall {
  /** The step to look at first. */
  readonly moment: ServiceMoment;
  /** A remark on that step, if it is unusual. It completes the sentence "In #7, …". */
  readonly remark: string | null;
  /** Set if that step has set a timer which outlasts the call's time. */
  readonly isLongPause?: true;
  /** The observations for a report. */
  readonly sentences: readonly string[];
  /** The steps after the call that only repeat earlier ones. */
  readonly repetitions: ReadonlySet<ServiceMoment>;
}

/**
 * Explains why a call never returned: its client has no timer, pauses too long, or its retries get stuck. Returns
 * `null` if the client took no step.
 */
export function stallIn(
  moments: readonly ServiceMoment[],
  call: RecordedCall,
): ServiceStall | null {
  const clientSteps = moments.filter(({ node }) => node === call.client);
  const lastStep = clientSteps.at(-1);
  if (lastStep === undefined) return null;
  const name = nameOf(call.client);
  // The action `heal` ends all faults. After it, nothing should keep the call from returning.
  const healed = moments.findLast(
    ({ event }) => event.kind === 'world' && event.action.does === 'heal',
  );
  const from = Math.max(call.calledAt, healed?.event.n ?? 0);
  const afterFaults = moments.filter(({ event }) => event.n > from);
  const repetitions = repetitionsIn(afterFaults);
  const duringCall = clientSteps.filter(({ event }) => event.n >= call.calledAt);

  const timer = armedTimers(clientSteps.map(({ event }) => event)).get(call.client);
  if (timer === undefined) {
    // The step that should have set the timer: the last timeout, or else the start of the call.
    const asleep =
      duringCall.findLast(({ event }) => isTimeout(event)) ?? duringCall[0] ?? lastStep;
    // The report names this step, so it must not be left out.
    repetitions.delete(asleep);
    const text = `After #${asleep.event.n}, ${name} has no timer, so it never retries on its own.`;
    const remark = `${name} still had an open call, but was left without a timer`;
    return { moment: asleep, remark, sentences: [text], repetitions };
  }

  const traffic = trafficText(duringCall, call);
  const sleeps = clientSteps.find(({ event }) => event === timer.event);
  // If a leader has got the request and a retry, a shorter pause would not have helped.
  const { length: chances } = afterFaults.filter(
    ({ event, log }) =>
      event.kind === 'service' && log.role === 'leader' && packetOf(event)?.from === call.client,
  );
  if (sleeps !== undefined && timer.ms > LONG_PAUSE_MS && chances < 2) {
    repetitions.delete(sleeps);
    const remark = `${name} set its timer to ${millisecondsText(timer.ms)}, and the time for its call ran out before that timer fired`;
    const sentences = [traffic, `In #${sleeps.event.n}, ${remark}.`];
    return { moment: sleeps, remark, isLongPause: true, sentences, repetitions };
  }

  const lastShown = duringCall.findLast((step) => !repetitions.has(step)) ?? lastStep;
  const end = findDeadEnd(afterFaults, call.client, leaderAfter(moments), repetitions);
  if (end === null) return { moment: lastShown, remark: null, sentences: [traffic], repetitions };
  repetitions.delete(end.moment);
  const sentences = [traffic, `In #${end.moment.event.n}, ${end.remark}.`];
  return { ...end, sentences, repetitions };
}

/** The running leader of the highest term. */
function leaderAfter(moments: readonly ServiceMoment[]): string | undefined {
  const servers = serversAt(moments, moments.length).filter(({ state }) => state !== null);
  const term = Math.max(...servers.map(({ log }) => log.currentTerm));
  return servers.find(({ log }) => log.role === 'leader' && log.currentTerm === term)?.id;
}

/**
 * Finds the step at which a retry gets stuck. Either it does not reach the leader, or the leader does not answer, or
 * the client ignores the answer. Returns `null` if the run shows none of these.
 */
function findDeadEnd(
  afterFaults: readonly ServiceMoment[],
  client: string,
  leader: string | undefined,
  repetitions: ReadonlySet<ServiceMoment>,
): { readonly moment: ServiceMoment; readonly remark: string } | null {
  if (leader === undefined) return null;
  const [name, leaderName] = [nameOf(client), `the leader ${nameOf(leader)}`];
  const arrivals = afterFaults.filter(
    ({ node, event }) => node === leader && packetOf(event)?.from === client,
  );
  if (arrivals.length === 0) {
    const moment = afterFaults.findLast(
      (one) => one.node === client && isTimeout(one.event) && !repetitions.has(one),
    );
    if (moment === undefined) return null;
    const hasRetried = 'effects' in moment.event && moment.event.effects.some(isSend);
    const failure = hasRetried ? `its retries do not reach ${leaderName}` : 'sent nothing';
    return { moment, remark: `${name} had a timeout, but ${failure}` };
  }
  // Follow the packet before the last one, because the end of the run may have cut the last one short.
  const start = arrivals.at(-2);
  if (start === undefined) return null;
  const caused = stepsCausedBy(start, afterFaults);
  // The packet may be a retry, the call's first request, or a late one of an earlier call. Only its event is certain.
  const request = `its packet of #${start.origin}`;
  const answer = caused.find(({ node }) => node === client);
  if (answer !== undefined)
    return {
      moment: answer,
      remark: `${name} got an answer to ${request}, but the call stayed open`,
    };
  const moment = caused.findLast(({ node }) => node === leader) ?? start;
  return {
    moment,
    remark: `${leaderName} took its last step for the packet of #${start.origin}, but ${name} got no answer to it`,
  };
}

/** A step, and those that its packets and entries cause, directly or not. */
export function stepsCausedBy(
  start: ServiceMoment,
  moments: readonly ServiceMoment[],
): readonly ServiceMoment[] {
  const caused = new Map<number | undefined, ServiceMoment>([[start.event.n, start]]);
  for (const moment of moments) if (caused.has(moment.origin)) caused.set(moment.event.n, moment);
  return [...caused.values()];
}

function isSend({ type }: { readonly type: string }): boolean {
  return type === 'send';
}

function isTimeout(event: ServiceMoment['event']): boolean {
  return event.kind === 'client' && event.input.type === 'timeout';
}

/** `During this call, c1 sent 40 packets to s1. It got nothing.` */
function trafficText(duringCall: readonly ServiceMoment[], call: RecordedCall): string {
  const sent = duringCall.flatMap(({ event }) =>
    event.kind === 'client'
      ? event.effects.flatMap((effect) => (effect.type === 'send' ? [effect.packet.to] : []))
      : [],
  );
  const got = duringCall.flatMap(({ event }) => packetOf(event)?.from ?? []);
  const tally = (nodes: readonly string[], word: string): string =>
    [...new Set(nodes)]
      .sort()
      .map((node) => {
        const count = nodes.filter((one) => one === node).length;
        return `${counted(count, 'packet')} ${word} ${nameOf(node)}`;
      })
      .join(', ') || 'nothing';
  return `During this call, ${nameOf(call.client)} sent ${tally(sent, 'to')}. It got ${tally(got, 'from')}.`;
}

/**
 * Returns the steps whose kind has already occurred `ROUNDS_SHOWN` times. If there are any, the run's last step is
 * among them too, because the time limit chose it and it means nothing.
 */
function repetitionsIn(moments: readonly ServiceMoment[]): Set<ServiceMoment> {
  const counts = new Map<string, number>();
  const repeated = moments.slice(0, -1).filter((moment) => {
    const shape = shapeOf(moment);
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
    return (counts.get(shape) ?? 0) > ROUNDS_SHOWN;
  });
  if (repeated.length === 0) return new Set();
  return new Set([...repeated, ...moments.slice(-1)]);
}

/** The kind of a step, without its data. */
function shapeOf({ event, node }: ServiceMoment): string {
  // These never count as a repetition, so each gets a kind of its own.
  if (event.kind === 'world' || event.kind === 'crash') return `${event.n}`;
  if (event.kind === 'log') return `${node} ${event.cause.does}`;
  if (event.kind === 'lost') return `lost ${event.packet.from}`;
  const effects = event.kind === 'fault' ? [] : event.effects.map(({ type }) => type);
  const role = event.kind === 'service' ? event.raft.role : node;
  return [role, event.input.type, ...effects].join(' ');
}
