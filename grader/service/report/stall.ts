/** The end of a run in which a call never returns. Clients repeat the same few steps for seconds. */
import { counted } from '../../run/report/words.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { RecordedCall } from './calls.ts';
import { packetOf, type ServiceMoment } from './moments.ts';
import { serversAt } from './servers.ts';

/** The number of times that each kind of step is shown, so that the reader sees the repetition. */
const ROUNDS_SHOWN = 2;

export interface ServiceStall {
  /** The step to look at first. */
  readonly moment: ServiceMoment;
  /** The oddity of that step, if it has one. Completes "In #7, …". */
  readonly remark: string | null;
  /** The observations for a report. */
  readonly sentences: readonly string[];
  /** The steps after the call that only repeat earlier ones. */
  readonly repetitions: ReadonlySet<ServiceMoment>;
}

/** `null` if the moments do not have the call. */
export function stallIn(
  moments: readonly ServiceMoment[],
  call: RecordedCall,
): ServiceStall | null {
  const own = moments.filter(({ node }) => node === call.client);
  const [moment, name] = [own.at(-1), nameOf(call.client)];
  if (moment === undefined) return null;
  const healed = moments.findLast(
    ({ event }) => event.kind === 'world' && event.action.does === 'heal',
  );
  const from = Math.max(call.calledAt, healed?.event.n ?? 0);
  const calm = moments.filter(({ event }) => event.n > from);
  const repetitions = repetitionsIn(calm);
  const waiting = own.filter(({ event }) => event.n >= call.calledAt);
  if (!hasTimer(own)) {
    const asleep = waiting.findLast(({ event }) => isTimeout(event)) ?? waiting[0] ?? moment;
    repetitions.delete(asleep);
    const text = `After #${asleep.event.n}, ${name} has no timer, so it never retries on its own.`;
    const remark = `${name} still had an open call, but was left without a timer`;
    return { moment: asleep, remark, sentences: [text], repetitions };
  }
  const shown = waiting.findLast((one) => !repetitions.has(one)) ?? moment;
  const traffic = trafficText(waiting, call);
  const end = deadEndOf(calm, call.client, leaderAfter(moments), repetitions);
  if (end === null) return { moment: shown, remark: null, sentences: [traffic], repetitions };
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

/** Follows one retry from the leader on, through the packets and entries that it causes, to its last step. */
function deadEndOf(
  calm: readonly ServiceMoment[],
  client: string,
  leader: string | undefined,
  repetitions: ReadonlySet<ServiceMoment>,
): { readonly moment: ServiceMoment; readonly remark: string } | null {
  if (leader === undefined) return null;
  const [name, leaderName] = [nameOf(client), `the leader ${nameOf(leader)}`];
  const arrivals = calm.filter(
    ({ node, event }) => node === leader && packetOf(event)?.from === client,
  );
  if (arrivals.length === 0) {
    const moment = calm.findLast(
      (one) => one.node === client && isTimeout(one.event) && !repetitions.has(one),
    );
    if (moment === undefined) return null;
    return {
      moment,
      remark: `${name} had a timeout, but its retries do not reach ${leaderName}`,
    };
  }
  // The end of the run may cut the last retry short.
  const start = arrivals.at(-2);
  if (start === undefined) return null;
  const caused = stepsCausedBy(start, calm);
  const answer = caused.findLast(({ node }) => node === client);
  if (answer !== undefined)
    return {
      moment: answer,
      remark: `${name} got the answer to a retry, but the call stayed open`,
    };
  const moment = caused.findLast(({ node }) => node === leader) ?? start;
  return {
    moment,
    remark: `${leaderName} took its last step for a retry, but ${name} got no answer to it`,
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

function isTimeout(event: ServiceMoment['event']): boolean {
  return event.kind === 'client' && event.input.type === 'timeout';
}

function hasTimer(own: readonly ServiceMoment[]): boolean {
  const set = own.findLastIndex(
    ({ event }) => event.kind === 'client' && event.effects.some(({ type }) => type === 'setTimer'),
  );
  return set >= 0 && set >= own.findLastIndex(({ event }) => isTimeout(event));
}

/** `During this call, c1 sent 40 packets to s1. It got nothing.` */
function trafficText(waiting: readonly ServiceMoment[], call: RecordedCall): string {
  const sent = waiting.flatMap(({ event }) =>
    event.kind === 'client'
      ? event.effects.flatMap((effect) => (effect.type === 'send' ? [effect.packet.to] : []))
      : [],
  );
  const got = waiting.flatMap(({ event }) => packetOf(event)?.from ?? []);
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

function repetitionsIn(moments: readonly ServiceMoment[]): Set<ServiceMoment> {
  const counts = new Map<string, number>();
  const repeated = moments.slice(0, -1).filter((moment) => {
    const shape = shapeOf(moment);
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
    return (counts.get(shape) ?? 0) > ROUNDS_SHOWN;
  });
  return new Set([...repeated, ...(repeated.length > 0 ? moments.slice(-1) : [])]);
}

/** The kind of a step, without its data. */
function shapeOf({ event, node }: ServiceMoment): string {
  if (event.kind === 'world' || event.kind === 'crash') return `${event.n}`;
  if (event.kind === 'log') return `${node} ${event.cause.does}`;
  if (event.kind === 'lost') return `lost ${event.packet.from}`;
  const effects = event.kind === 'fault' ? [] : event.effects.map(({ type }) => type);
  const role = event.kind === 'service' ? event.raft.role : node;
  return [role, event.input.type, ...effects].join(' ');
}
