/** Chooses the step of a failed run of lab 3 to look at, and the part of its result that the broken rule is about. */
import type { ServiceRecording } from '../../service/event.ts';
import { isNodeCall, type NodeCallEvent } from '../../service/replay.ts';
import { type ClientCall, callText } from '../../service/report/call-words.ts';
import { callsIn, failedCallOf } from '../../service/report/calls.ts';
import { replyStepOf } from '../../service/report/cause.ts';
import { sourceOfRestore } from '../../service/report/describe.ts';
import { momentsIn, packetOf, type ServiceMoment } from '../../service/report/moments.ts';
import { stallIn, stepsCausedBy } from '../../service/report/stall.ts';
import { INVALID_PATH } from '../../trace/event.ts';
import { canonical, sameJson } from '../../trace/json.ts';
import { nameOf } from '../../trace/server-name.ts';
import {
  earlyTermOf,
  growthOf,
  lastReplyOf,
  leftoverOf,
  missedSnapshotOf,
  notingOf,
  REPLICATED,
  renumberingOf,
  reuseOf,
  type ServiceMoments,
  type SuspectCall,
  sessionChangeOf,
  suspectAt,
} from './service-history.ts';
import { type FollowedValue, setting } from './service-values.ts';

/** Leads past `apply`, to the function that executes a request. */
const EXECUTION = setting('replicated');
const READINESS: FollowedValue = [/lastApplied|servers\.length/, 'tested whether to reply'];

/** Returns `null` if no step stands out. */
export function suspectCallOf(recording: ServiceRecording): SuspectCall | null {
  const { events, ended } = recording;
  if (ended.verdict === 'no progress' || ended.rule?.id === 'linearizability')
    return behindFailedCall(recording) ?? null;
  const event = events.findLast(isNodeCall);
  if (event === undefined || !['wrong', 'crashed'].includes(ended.verdict)) return null;
  if (event.kind === 'fault')
    return { event, path: event[INVALID_PATH] ?? null, hasNoDecision: true };
  switch (ended.rule?.id) {
    case 'one-return':
    case 'ends-only-open-calls':
      return returnOf(event);
    case 'gives-up-only-if-evicted':
      return behindGivingUp(event.node, momentsIn(events)) ?? null;
    case 'last-applied':
    case 'no-ops-are-counted':
      return { event, path: null, values: [setting('lastApplied')] };
    case 'replicas-agree':
    case 'only-the-log-writes':
      return snapshotBehind(events) ?? { event, path: REPLICATED, values: [EXECUTION] };
    default:
      return ended.verdict === 'crashed' ? { event, path: null } : (behindCost(recording) ?? null);
  }
}

/** A step of the node that a scenario accuses. */
function behindCost({ run, events, ended }: ServiceRecording): SuspectCall | undefined {
  const all = momentsIn(events);
  const accused = all.find(({ event }) => event.n === ended.since);
  if (accused === undefined) return undefined;
  const own = stepsOf(accused.node, all);
  if (ended.rule?.id === 'bounded')
    return accused.event.kind === 'log'
      ? missedSnapshotOf(run.limits.logEntries, own)
      : growthOf(own);
  if (ended.rule?.id === 'reads-skip-the-log')
    return suspectAt(
      own.findLast((one) => hasEffect(one, 'propose')),
      'proposed an entry for a read',
    );
  if (ended.rule?.id !== 'message-budget') return undefined;
  const sent = suspectAt(
    own.findLast((one) => hasEffect(one, 'send')),
    'sent its last packet',
  );
  return leading(
    sent,
    suspectAt(
      own.findLast(({ origin }) => origin),
      'got its last reply',
    ),
  );
}

/** The step at which a call got stuck, or the step that caused its impossible reply. */
function behindFailedCall({ events, ended }: ServiceRecording): SuspectCall | undefined {
  const [all, calls] = [momentsIn(events), callsIn(events)];
  const failed = failedCallOf(all, calls, ended);
  if (failed === null) {
    const call = calls.find(({ calledAt }) => calledAt === ended.since);
    return call && behindGivingUp(call.client, all);
  }
  if (failed.explanation === null) return behindStall(failed.call, calls, all);
  const { cause } = failed.explanation;
  const [first, applied] = [cause?.moments[0], cause?.moments.at(-1)];
  const unexecuted =
    cause?.kind === 'skipped' ? cause.call : (!cause || cause.kind === 'confused') && failed.call;
  const reuse = unexecuted && reuseOf(unexecuted, calls, all);
  if (reuse) return reuse;
  if (cause?.kind === 'skipped') {
    const deed = `applied ${callText(cause.call)}, but left that key unchanged`;
    return suspectAt(applied, deed, EXECUTION, [[...REPLICATED, 'store'], 'returned the store']);
  }
  if (cause?.kind === 'repeated' && first && applied?.event.kind === 'service') {
    const { event } = applied;
    const between = stepsOf(event.node, all, event.n - 1).filter(
      (one) => one.event.n > first.event.n,
    );
    const again = { event, path: REPLICATED, values: [EXECUTION], hasNoDecision: true };
    return (
      renumberingOf(cause.call, cause.moments, all) ??
      leading(again, sessionChangeOf(cause.call.client, between))
    );
  }
  const call = cause?.kind === 'lost' || cause?.kind === 'misreported' ? cause.call : failed.call;
  const reply = replyStepOf(call, all);
  const event = reply?.event;
  if (!reply || event?.kind !== 'service')
    return event?.kind === 'client' ? returnOf(event) : undefined;
  const body = bodyPath(
    reply,
    all.find((one) => one.event.n === call.answer?.at),
  );
  const effect = `the reply to ${callText(call)}`;
  const made = { event, path: body.slice(0, 2), effect };
  if (cause?.kind === 'lost' || cause?.kind === 'confused') return made;
  const sent: FollowedValue = [body, `made ${effect}`];
  // Outside `apply`, the choice to reply is in doubt too.
  const isApplied = event.input.type === 'apply';
  if (cause?.kind === 'stale')
    return behindStaleRead(call, reply, { ...made, values: [sent] }, all) ?? made;
  const output: FollowedValue = [[...body, 'output'], 'made the output'];
  return { ...made, hasNoDecision: isApplied, values: isApplied ? [output, sent] : [output] };
}

function behindStall(
  call: ClientCall,
  calls: readonly ClientCall[],
  all: ServiceMoments,
): SuspectCall | undefined {
  const stall = stallIn(all, call);
  if (stall === null || !isNodeCall(stall.moment.event)) return undefined;
  const { event } = stall.moment;
  if (stall.remark === null) {
    const isSilent = event.input.type === 'timeout' && !hasEffect(stall.moment, 'send');
    return isSilent ? suspectAt(stall.moment, 'had a timeout, but sent nothing') : undefined;
  }
  const own = stepsOf(event.node, all, event.n);
  const stuck = { event, path: null, remark: stall.remark };
  if (event.input.type === 'call') {
    // A client needs no timer while nothing is lost.
    const last = stepsCausedBy(stall.moment, all).at(-1);
    return leading(stuck, suspectAt(last, 'took the last step for that call'));
  }
  const noted = event.kind === 'service' ? notingOf(call, own) : undefined;
  const receiver = all.find(
    (one) =>
      one.origin === (noted?.event ?? event).n &&
      one.event.kind === 'service' &&
      packetOf(one.event) &&
      one.event.effects.length === 0,
  );
  const ignored = suspectAt(
    receiver,
    `got the packet of #${receiver?.origin}, but returned no effect`,
  );
  if (event.kind === 'client')
    return leading(stuck, ignored ?? lastReplyOf(own.filter((one) => one.event.n > call.calledAt)));
  if (event.input.type === 'apply') return { ...stuck, values: [EXECUTION] };
  const leftover = leftoverOf(calls, own);
  return leading(
    leftover,
    { ...stuck, values: [READINESS, ...countOf(peerOf(stall.moment, all))] },
    leftover ?? ignored ?? noted,
  );
}

/** A read needs a committed entry of the term, confirmations of that term after it began, and its index applied. */
function behindStaleRead(
  call: ClientCall,
  reply: ServiceMoment,
  made: SuspectCall,
  all: ServiceMoments,
): SuspectCall | undefined {
  const { event, node, log } = reply;
  const own = stepsOf(node, all, event.n);
  const noted = notingOf(call, own);
  const then = own.find((one) => one.event === noted?.event)?.log;
  if (!noted || !then) return undefined;
  const replied = (...values: readonly FollowedValue[]): SuspectCall => ({
    ...made,
    hasNoDecision: true,
    values: [...values, ...(made.values ?? [])],
  });
  const peer = peerOf(reply, all);
  const answered = (when: string): SuspectCall | undefined =>
    peer &&
    suspectAt(
      peer,
      `answered the leader ${when}`,
      [/currentTerm/, 'tested the term'],
      [bodyPath(peer, reply), 'made its answer'],
    );
  const counted = replied(...countOf(peer));
  if (peer && peer.event.n < call.calledAt)
    return leading(counted, answered('before the call began'), noted);
  if (peer && peer.log.currentTerm > log.currentTerm)
    return leading(
      answered(`of term ${log.currentTerm}, while it was itself in term ${peer.log.currentTerm}`),
      counted,
    );
  if (event.kind === 'service' && event.state.lastApplied < then.commitIndex)
    return leading(noted, replied(READINESS));
  const isDeposed = all.some(
    (one) => one.event.n < call.calledAt && one.log.currentTerm > log.currentTerm,
  );
  if (isDeposed)
    return leading(replied([/servers\.length/, 'found a majority'], ...countOf(peer)), noted);
  return leading(earlyTermOf(own) ?? leftoverOf([call], own), {
    ...noted,
    values: [[/Term\b/, 'tested the term'], ...(noted.values ?? [])],
  });
}

/** The eviction of a client, or else the reply on which it gave up. After one eviction, it gives up only once. */
function behindGivingUp(client: string, all: ServiceMoments): SuspectCall | undefined {
  const [last, previous] = stepsOf(client, all)
    .filter((one) => hasEffect(one, 'giveUp'))
    .reverse();
  if (last?.event.kind !== 'client') return undefined;
  const refusal = all.find(({ event }) => event.n === last.origin);
  if (refusal === undefined) return returnOf(last.event);
  const change = sessionChangeOf(client, stepsOf(refusal.node, all, refusal.event.n));
  const refused = suspectAt(
    refusal,
    `sent the reply on which ${nameOf(client)} gave up in #${last.event.n}`,
    [bodyPath(refusal, last), 'made the reply'],
  );
  // The reply to a registration comes from `apply`, and lets the client send its write.
  const resumed = stepsOf(client, all, refusal.event.n).findLast(
    (one) => one.origin && hasEffect(one, 'send'),
  );
  const registered = all.find(
    ({ event }) =>
      event.n === resumed?.origin && event.kind === 'service' && event.input.type === 'apply',
  );
  if (
    registered?.node === refusal.node &&
    registered.event.n > (change?.event.n ?? 0) &&
    (!change || change.related)
  )
    return leading(
      suspectAt(
        registered,
        `answered ${nameOf(client)}, but its replicated state then lacked that id`,
        [bodyPath(registered, resumed), 'made the reply'],
      ),
      refused,
    );
  if (previous && change && previous.event.n > change.event.n)
    return leading(
      suspectAt(
        previous,
        `gave up, and got no new session before it gave up again in #${last.event.n}`,
      ),
      refused,
    );
  if (change?.related)
    return { ...change, remark: `${change.remark}, which gave up in #${last.event.n}` };
  return leading(refused, change);
}

/** The first of these steps that exists. The others are related to it. */
function leading(...steps: readonly (SuspectCall | undefined)[]): SuspectCall | undefined {
  const [first, ...others] = steps.filter((step) => step !== undefined);
  return first && { ...first, related: others.filter(({ event }) => event !== first.event) };
}

/** The step of another server that sent the packet of this one. */
function peerOf({ event, origin }: ServiceMoment, all: ServiceMoments): ServiceMoment | undefined {
  return (
    packetOf(event) && all.find((one) => one.event.n === origin && one.event.kind === 'service')
  );
}

function countOf(peer: ServiceMoment | undefined): readonly FollowedValue[] {
  return peer?.node ? [[peer.node, `used the answer of ${nameOf(peer.node)}`]] : [];
}

function stepsOf(node: string | null, all: ServiceMoments, upTo = Infinity): ServiceMoments {
  return all.filter((one) => one.node === node && isNodeCall(one.event) && one.event.n <= upTo);
}

function hasEffect({ event }: ServiceMoment, wanted: string): boolean {
  return 'effects' in event && event.effects.some(({ type }) => type === wanted);
}

/** The path, in the step that sent it, to the body of a packet that arrives. */
function bodyPath({ event }: ServiceMoment, arrival: ServiceMoment | undefined): readonly string[] {
  const packet = arrival && packetOf(arrival.event);
  const effects = 'effects' in event ? event.effects : [];
  const at = effects.findIndex((one) => one.type === 'send' && sameJson(one.packet, packet));
  return ['effects', `${at}`, 'packet', 'body'];
}

/** If the run ends in `restore`, the step that took the snapshot, unless it has the whole state and its index. */
function snapshotBehind(events: ServiceRecording['events']): SuspectCall | null {
  const event = sourceOfRestore(momentsIn(events))?.event;
  if (event?.kind !== 'service') return null;
  const at = event.effects.findIndex(({ type }) => type === 'snapshot');
  const snapshot = event.effects[at];
  const isCurrent = snapshot?.type === 'snapshot' && snapshot.index === event.state.lastApplied;
  if (isCurrent && canonical(snapshot).includes(canonical(event.state.replicated))) return null;
  return { event, path: ['effects', `${at}`], effect: 'the snapshot that the last step restores' };
}

function returnOf(event: NodeCallEvent): SuspectCall {
  const effects = event.kind === 'client' ? event.effects : [];
  const at = effects.findLastIndex(({ type }) => type === 'return' || type === 'giveUp');
  return at < 0
    ? { event, path: null }
    : { event, path: ['effects', `${at}`], effect: `its ${effects[at]?.type} effect` };
}
