/**
 * Chooses the faulty step of a failed run of lab 3, and the values in it whose lines the report names.
 *
 * The failure often shows long after the mistake, as an impossible reply or a call that never returns. So each function
 * `behind…` goes back from one kind of failure to the steps that typically cause it. The most likely one becomes the
 * suspect, and the report mentions the others as related.
 *
 * A moment is an event with its context. Its `origin` is the number of the event that sent its packet, or proposed its
 * entry. `all` has the moments of the whole run, and `own` those of one server or client.
 */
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
  findEarlyTerm,
  findLeftoverCall,
  findPendingCallUpdate,
  findRenumbering,
  findReusedNumber,
  growthOf,
  lastReplyOf,
  missedSnapshotOf,
  REPLICATED,
  type ServiceMoments,
  type SuspectCall,
  sessionChangeOf,
  suspectAt,
} from './service-history.ts';
import { type FollowedValue, sending, setting } from './service-values.ts';

/** The line that made the new replicated state. It is in the function that executes a request, which `apply` calls. */
const EXECUTION = setting('replicated');
/** The condition by which a server decides that it can answer: it has applied enough, or a majority has confirmed. */
const READINESS: FollowedValue = [/lastApplied|servers\.length/, 'tested whether to reply'];

/** Chooses the faulty step by the verdict and the broken rule. Returns `null` if no step stands out. */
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
      return blameEndOfCall(event);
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

/**
 * Finds the step behind a rule on efficiency: a state or a log that grows, a read through the log, or too many packets.
 * The scenario names an event of the accused node in `ended.since`.
 */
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
  // Only a step that got a packet or an entry has an origin.
  const lastArrival = own.findLast(({ origin }) => origin);
  return firstWithRelated(sent, suspectAt(lastArrival, 'got its last reply'));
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
  // The reply was impossible. `service/report/cause.ts` may know why: a write was `skipped` when it was applied,
  // `repeated`, or `lost` before any entry executed it; an output was `misreported`; a read was `stale`; or the client
  // was `confused`, and took the reply to another call.
  const { cause } = failed.explanation;
  const [first, applied] = [cause?.moments[0], cause?.moments.at(-1)];
  // A call that was not executed may have been taken for a retry.
  const suspectsFailedCall = !cause || cause.kind === 'confused';
  const unexecuted = cause?.kind === 'skipped' ? cause.call : suspectsFailedCall && failed.call;
  const reuse = unexecuted && findReusedNumber(unexecuted, calls, all);
  if (reuse) return reuse;
  if (cause?.kind === 'skipped') {
    const action = `applied ${callText(cause.call)}, but left that key unchanged`;
    return suspectAt(applied, action, EXECUTION, [[...REPLICATED, 'store'], 'returned the store']);
  }
  if (cause?.kind === 'repeated' && first && applied?.event.kind === 'service') {
    const { event } = applied;
    const between = stepsOf(event.node, all, event.n - 1).filter(
      (one) => one.event.n > first.event.n,
    );
    const again = { event, path: REPLICATED, values: [EXECUTION], hasNoDecision: true };
    return (
      findRenumbering(cause.call, cause.moments, all) ??
      firstWithRelated(again, sessionChangeOf(cause.call.client, between))
    );
  }
  // In all other cases, start at the step that made the reply.
  const call = cause?.kind === 'lost' || cause?.kind === 'misreported' ? cause.call : failed.call;
  const reply = replyStepOf(call, all);
  const event = reply?.event;
  if (!reply || event?.kind !== 'service')
    return event?.kind === 'client' ? blameEndOfCall(event) : undefined;
  const arrival = all.find((one) => one.event.n === call.answer?.at);
  const body = bodyPath(reply, arrival);
  const effect = `the reply to ${callText(call)}`;
  // The first two keys lead to the whole `send` effect.
  const made = { event, path: body.slice(0, 2), effect };
  if (cause?.kind === 'lost' || cause?.kind === 'confused') return made;
  const sent = sending(body, effect);
  // If the reply comes from `apply`, only its content is in doubt. Elsewhere the decision to reply is in doubt too.
  const isApplied = event.input.type === 'apply';
  if (cause?.kind === 'stale')
    return behindStaleRead(call, reply, { ...made, values: [sent] }, all) ?? made;
  const output: FollowedValue = [[...body, 'output'], 'made the output'];
  return { ...made, hasNoDecision: isApplied, values: isApplied ? [output, sent] : [output] };
}

/** Finds the step at which a call that never returns got stuck, and the steps that led there. */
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
  if (stall.isLongPause && event.kind === 'client') {
    const at = event.effects.findLastIndex(({ type }) => type === 'setTimer');
    return { ...stuck, path: ['effects', `${at}`, 'ms'], effect: 'its setTimer effect' };
  }
  if (event.input.type === 'call') {
    // The client has no timer. It needs none while nothing is lost, so also name the step at which its request ended.
    const last = stepsCausedBy(stall.moment, all).at(-1);
    return firstWithRelated(stuck, suspectAt(last, 'took the last step for that call'));
  }
  const noted = event.kind === 'service' ? findPendingCallUpdate(call, own) : undefined;
  // A server that got a packet of the stuck step, or of the step that noted the call, and did nothing.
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
    return firstWithRelated(
      stuck,
      ignored ?? lastReplyOf(own.filter((one) => one.event.n > call.calledAt)),
    );
  if (event.input.type === 'apply') return { ...stuck, values: [EXECUTION] };
  const leftover = findLeftoverCall(calls, own);
  // If `leftover` exists, it is the suspect, and its second mention only keeps the other two out of the report.
  return firstWithRelated(
    leftover,
    { ...stuck, values: [READINESS, ...useOfAnswer(senderStepOf(stall.moment, all))] },
    leftover ?? ignored ?? noted,
  );
}

/**
 * Finds the step behind a read that returned an old value. A leader may answer a read without a log entry only if:
 *
 * 1. A majority has confirmed its term after the read began.
 * 2. It has applied all that was committed when the read began.
 * 3. It has committed an entry of its own term.
 *
 * We look for the condition that did not hold.
 *
 * @param made - The step that replied, as a suspect.
 */
function behindStaleRead(
  call: ClientCall,
  reply: ServiceMoment,
  made: SuspectCall,
  all: ServiceMoments,
): SuspectCall | undefined {
  const { event, node, log } = reply;
  const own = stepsOf(node, all, event.n);
  const noted = findPendingCallUpdate(call, own);
  // The leader's log when it noted the read.
  const logAtRead = own.find((one) => one.event === noted?.event)?.log;
  if (!noted || !logAtRead) return undefined;
  const replied = (...values: readonly FollowedValue[]): SuspectCall => ({
    ...made,
    hasNoDecision: true,
    values: [...values, ...(made.values ?? [])],
  });
  const peer = senderStepOf(reply, all);
  const answered = (when: string): SuspectCall | undefined =>
    peer &&
    suspectAt(
      peer,
      `answered the leader ${when}`,
      [/currentTerm/, 'tested the term'],
      sending(bodyPath(peer, reply), 'its answer'),
    );
  const counted = replied(...useOfAnswer(peer));
  // Condition 1: the confirmation was too old, or came from a server in a newer term.
  if (peer && peer.event.n < call.calledAt)
    return firstWithRelated(counted, answered('before the call began'), noted);
  if (peer && peer.log.currentTerm > log.currentTerm)
    return firstWithRelated(
      answered(`of term ${log.currentTerm}, while it was itself in term ${peer.log.currentTerm}`),
      counted,
    );
  // Condition 2.
  if (event.kind === 'service' && event.state.lastApplied < logAtRead.commitIndex)
    return firstWithRelated(noted, replied(READINESS));
  // Condition 1 again: a newer term had begun before the read, so the leader may have miscounted its majority.
  const isDeposed = all.some(
    (one) => one.event.n < call.calledAt && one.log.currentTerm > log.currentTerm,
  );
  if (isDeposed)
    return firstWithRelated(
      replied([/servers\.length/, 'found a majority'], ...useOfAnswer(peer)),
      noted,
    );
  // Condition 3 remains, unless the read was left over from an earlier term.
  return firstWithRelated(findEarlyTerm(own) ?? findLeftoverCall([call], own), {
    ...noted,
    values: [[/Term\b/, 'tested the term'], ...(noted.values ?? [])],
  });
}

/**
 * Finds the step behind a client that gave up a call. A client may do so only once after each eviction of its session.
 * The suspect is that eviction, or else the server's reply that made the client give up.
 */
function behindGivingUp(client: string, all: ServiceMoments): SuspectCall | undefined {
  const [last, previous] = stepsOf(client, all)
    .filter((one) => hasEffect(one, 'giveUp'))
    .reverse();
  if (last?.event.kind !== 'client') return undefined;
  const refusal = all.find(({ event }) => event.n === last.origin);
  if (refusal === undefined) return blameEndOfCall(last.event);
  const change = sessionChangeOf(client, stepsOf(refusal.node, all, refusal.event.n));
  const refused = suspectAt(
    refusal,
    `sent the reply on which ${nameOf(client)} gave up in #${last.event.n}`,
    sending(bodyPath(refusal, last), 'the reply'),
  );
  // A server answers a registration from `apply`, and the client then sends its write. If the same server refused that
  // write, and has stored no session since, the registration failed to make one.
  const resumed = stepsOf(client, all, refusal.event.n).findLast(
    (one) => one.origin && hasEffect(one, 'send'),
  );
  const registered = all.find(
    ({ event }) =>
      event.n === resumed?.origin && event.kind === 'service' && event.input.type === 'apply',
  );
  // A change with `related` is an eviction.
  const lacksSession = !change || change.related !== undefined;
  const lastChangeAt = change?.event.n ?? 0;
  if (registered?.node === refusal.node && registered.event.n > lastChangeAt && lacksSession)
    return firstWithRelated(
      suspectAt(
        registered,
        `answered ${nameOf(client)}, but its replicated state then lacked that id`,
        sending(bodyPath(registered, resumed), 'the reply'),
      ),
      refused,
    );
  // The client has already given up once since its session last changed.
  if (previous && change && previous.event.n > change.event.n)
    return firstWithRelated(
      suspectAt(
        previous,
        `gave up, and got no new session before it gave up again in #${last.event.n}`,
      ),
      refused,
    );
  // Only an eviction has related steps.
  if (change?.related)
    return { ...change, remark: `${change.remark}, which gave up in #${last.event.n}` };
  return firstWithRelated(refused, change);
}

/** Makes the first of these steps that exists the suspect, and the others its related steps. */
function firstWithRelated(...steps: readonly (SuspectCall | undefined)[]): SuspectCall | undefined {
  const [first, ...others] = steps.filter((step) => step !== undefined);
  return first && { ...first, related: others.filter(({ event }) => event !== first.event) };
}

/** If a step got a packet from a server, returns the step that sent it. */
function senderStepOf(
  { event, origin }: ServiceMoment,
  all: ServiceMoments,
): ServiceMoment | undefined {
  return (
    packetOf(event) && all.find((one) => one.event.n === origin && one.event.kind === 'service')
  );
}

/** Asks for the line that used the id of a peer, which is where its answer is counted. */
function useOfAnswer(peer: ServiceMoment | undefined): readonly FollowedValue[] {
  return peer?.node ? [[peer.node, `used the answer of ${nameOf(peer.node)}`]] : [];
}

function stepsOf(node: string | null, all: ServiceMoments, upTo = Infinity): ServiceMoments {
  return all.filter((one) => one.node === node && isNodeCall(one.event) && one.event.n <= upTo);
}

function hasEffect({ event }: ServiceMoment, wanted: string): boolean {
  return 'effects' in event && event.effects.some(({ type }) => type === wanted);
}

/**
 * Returns the path to the body of a packet in the result of the step that sent it.
 *
 * @param arrival - The step that received the packet.
 */
function bodyPath({ event }: ServiceMoment, arrival: ServiceMoment | undefined): readonly string[] {
  const packet = arrival && packetOf(arrival.event);
  const effects = 'effects' in event ? event.effects : [];
  const at = effects.findIndex((one) => one.type === 'send' && sameJson(one.packet, packet));
  return ['effects', `${at}`, 'packet', 'body'];
}

/**
 * If a run ends in a `restore`, blames the step that took that snapshot. Returns `null` if the snapshot was correct: it
 * had the whole replicated state, and the index `lastApplied`.
 */
function snapshotBehind(events: ServiceRecording['events']): SuspectCall | null {
  const event = sourceOfRestore(momentsIn(events))?.event;
  if (event?.kind !== 'service') return null;
  const at = event.effects.findIndex(({ type }) => type === 'snapshot');
  const snapshot = event.effects[at];
  const isCurrent = snapshot?.type === 'snapshot' && snapshot.index === event.state.lastApplied;
  if (isCurrent && canonical(snapshot).includes(canonical(event.state.replicated))) return null;
  return { event, path: ['effects', `${at}`], effect: 'the snapshot that the last step restores' };
}

/** Blames the effect with which a client ends a call, `return` or `giveUp`. */
function blameEndOfCall(event: NodeCallEvent): SuspectCall {
  const effects = event.kind === 'client' ? event.effects : [];
  const at = effects.findLastIndex(({ type }) => type === 'return' || type === 'giveUp');
  return at < 0
    ? { event, path: null }
    : { event, path: ['effects', `${at}`], effect: `its ${effects[at]?.type} effect` };
}
