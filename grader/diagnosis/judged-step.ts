/** Finds the step behind a rule that a scenario checks itself, often many events later, and behind a flood. */
import type { Configuration } from '../../skeleton/contract/extensions.ts';
import type { Message } from '../../skeleton/contract/index.ts';
import { hasName } from '../checkers/extensions/bodies.ts';
import { sentIn } from '../run/report/stall/duty.ts';
import { fieldWith, newlyHeld, stalledWrites } from '../run/report/writes.ts';
import type { RunEnding, StepEvent, TraceEvent } from '../trace/event.ts';
import { handlerOf } from '../trace/handler.ts';
import { entryAt, lastIndex, termAt } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import type { HandlerEvent } from './repeat-step.ts';
import { pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';

/** Returns `null` if a rule is not about this step. */
type StepFinder = (event: StepEvent) => SuspectStep | null;

/** The steps that each rule is about. The last one counts. A rule with two finders can be broken on either side. */
export const JUDGED_STEPS: Readonly<Record<string, readonly StepFinder[]>> = {
  'fast-backup': [ignoresHint, givesHint, usesHint],
  'free-vote-is-granted': [making('RequestVoteResponse.voteGranted')],
  'free-vote-is-granted-after-restart': [making('RequestVoteResponse.voteGranted')],
  'healthy-leader-stays': [breaksLease, endsTerm, invitesElection],
  'heartbeats-are-regular': [plansHeartbeat],
  'hint-is-behind-the-snapshot': [givesHint],
  'leader-checks-quorum': [leadsOn('electionTimeout'), leadsOn('heartbeatTimeout')],
  'leader-hint': [changesLeader],
  'learner-catches-up': [promotes],
  'lease-ends': [keepsLease, hearsLeader],
  'load-deposes-nobody': [plansHeartbeat],
  'log-is-short': [compacts],
  'match-index-as-shown': [making('AppendEntriesResponse.matchIndex')],
  'removed-leader-steps-down': [commitsAndLeads],
  'snapshot-only-when-gone': [making('InstallSnapshotRequest.type')],
  'target-wins': [ignoresCandidate],
  'timeouts-are-random': [making('setTimer.ms')],
  'transfer-stops-appends': [making('accepted.type'), beginsTransfer],
};

/** These rules accuse no server, and the last step of their runs says nothing. */
export const CLUSTER_RULES = ['linearizability', 'split-votes-are-rare', 'target-wins'];

/** False if the verdict accuses another server. */
export function mayBeAccused({ server }: HandlerEvent, ended: RunEnding): boolean {
  return server === (ended.server ?? server);
}

export function judgedIn(all: readonly StepEvent[], { rule }: RunEnding): SuspectStep | null {
  const steps = rule?.id === 'healthy-leader-stays' ? sinceEndedTerm(all) : all;
  const preferred = rule?.id === 'leader-hint' ? stepsOfMisledServers(steps) : [];
  const [first, second] = (JUDGED_STEPS[rule?.id ?? ''] ?? []).flatMap((find) => {
    const event = preferred.findLast(find) ?? steps.findLast(find);
    return (event && find(event)) ?? [];
  });
  return first ? { ...first, second: second?.path ? second : undefined } : null;
}

/** Leaves out the election that began the term whose end the verdict is about. */
function sinceEndedTerm(steps: readonly StepEvent[]): readonly StepEvent[] {
  const end = steps.findLast(
    (one) => pathOf('state.role', one) ?? pathOf('state.currentTerm', one),
  );
  return steps.filter(
    ({ before }) => before && before.currentTerm >= (end?.before?.currentTerm ?? 0),
  );
}

/** The steps of the servers whose `leaderId` names another server than the last winner. */
function stepsOfMisledServers(steps: readonly StepEvent[]): readonly StepEvent[] {
  const won = steps.findLast((one) => one.state.role === 'leader' && one.before?.role !== 'leader');
  const leaders = new Map(steps.map(({ server, state }) => [server, state.leaderId]));
  return steps.filter(({ server }) => ![null, won?.server].includes(leaders.get(server)));
}

function receivedIn({ input }: StepEvent): Message | null {
  return input.type === 'deliver' ? input.message : null;
}

function making(part: string): StepFinder {
  return (event) => {
    const path = pathOf(part, event);
    return path && { event, path };
  };
}

function givesHint(event: StepEvent): SuspectStep | null {
  const isRejection = sentIn(event, 'AppendEntriesResponse')?.success === false;
  return isRejection ? making('AppendEntriesResponse.conflictIndex')(event) : null;
}

function usesHint(event: StepEvent): SuspectStep | null {
  const got = receivedIn(event);
  return got?.type === 'AppendEntriesResponse' && !got.success
    ? making('state.nextIndex')(event)
    : null;
}

/** A leader goes back by one entry, although the hint lets it skip more. */
function ignoresHint(event: StepEvent): SuspectStep | null {
  const { server, before, state } = event;
  const got = receivedIn(event);
  if (got?.type !== 'AppendEntriesResponse' || got.success || !got.conflictIndex) return null;
  const next = state.nextIndex[got.from] ?? 0;
  const lowest = Math.max(got.conflictIndex, (state.matchIndex[got.from] ?? 0) + 1);
  if (before?.nextIndex[got.from] !== next + 1 || next <= lowest) return null;
  if (termAt(state, next - 1) === got.conflictTerm) return null;
  const remark = `${nameOf(server)} got conflictIndex ${got.conflictIndex}, but went back by only one entry`;
  return { event, path: ['state', 'nextIndex'], remark };
}

function compacts(event: StepEvent): SuspectStep | null {
  return event.input.type === 'takeSnapshot' ? { event, path: pathOf('state.log', event) } : null;
}

function changesLeader(event: StepEvent): SuspectStep | null {
  const path = pathOf('state.leaderId', event);
  if (event.before?.role === 'leader' && endsTerm(event)) return { event, path, beside: 'role' };
  return path || pathOf('state.currentTerm', event) ? { event, path, beside: 'currentTerm' } : null;
}

function plansHeartbeat(event: StepEvent): SuspectStep | null {
  const { server, input, before, state, effects } = event;
  if (state.role !== 'leader') return null;
  const at = effects.findLastIndex((one) => one.type === 'setTimer' && one.timer === 'heartbeat');
  if (at >= 0) return { event, path: ['effects', `${at}`, 'ms'] };
  if (input.type !== 'heartbeatTimeout' && before?.role === 'leader') return null;
  const remark = `${nameOf(server)} was leader, but did not set its heartbeat timer`;
  return { event, path: null, remark, beside: 'role', skipped: 'setTimer' };
}

/** A leader steps down by itself, or a server starts an election. */
function endsTerm(event: StepEvent): SuspectStep | null {
  const { server, before, state } = event;
  if (before === null) return null;
  if (before.currentTerm === state.currentTerm)
    return before.role === 'leader' ? making('state.role')(event) : null;
  const remark = `${nameOf(server)} started the election of term ${state.currentTerm}`;
  return state.votedFor === server ? { event, path: ['state', 'currentTerm'], remark } : null;
}

function invitesElection(event: StepEvent): SuspectStep | null {
  const sent = sentIn(event, 'Custom');
  if (sent === null) return null;
  if (hasName(sent, 'TimeoutNow')) return making('Custom.body')(event);
  return hasName(sent, 'PreVoteResponse') && sent.body.granted
    ? making('Custom.body')(event)
    : null;
}

function breaksLease(event: StepEvent): SuspectStep | null {
  const leader = event.before?.leaderId;
  const grant = sentIn(event, 'Custom')?.name === 'PreVoteResponse' && invitesElection(event);
  if (!leader || !grant) return null;
  return {
    ...grant,
    remark: `${nameOf(event.server)} granted a pre-vote, although its leaderId was ${nameOf(leader)}`,
  };
}

function leadsOn(timeout: StepEvent['input']['type']): StepFinder {
  return (event) =>
    event.before?.role === 'leader' && event.input.type === timeout
      ? { event, path: null, isOmission: true }
      : null;
}

function commitsAndLeads(event: StepEvent): SuspectStep | null {
  const commits = event.state.role === 'leader' && pathOf('state.commitIndex', event);
  return commits ? { event, path: ['state', 'role'], isOmission: true } : null;
}

function keepsLease(event: StepEvent): SuspectStep | null {
  const { input, state } = event;
  const keeps = input.type === 'heartbeatTimeout' && state.role === 'follower' && state.leaderId;
  return keeps ? { event, path: null } : null;
}

function hearsLeader(event: StepEvent): SuspectStep | null {
  return sentIn(event, 'AppendEntriesResponse')?.success ? { event, path: null } : null;
}

function ignoresCandidate(event: StepEvent): SuspectStep | null {
  const got = receivedIn(event);
  if (got?.type !== 'RequestVoteRequest' || got.term <= event.state.currentTerm) return null;
  const remark = `${nameOf(event.server)} ignored the vote request of ${nameOf(got.from)}`;
  return { event, path: null, isOmission: true, remark };
}

function beginsTransfer(event: StepEvent): SuspectStep | null {
  const got = receivedIn(event);
  return got && hasName(got, 'TransferLeadership') ? { event, path: ['state', 'transfer'] } : null;
}

export function appendedConfig({ before, state }: StepEvent): Configuration | null {
  const appends = before?.role === 'leader' && state.currentTerm === before.currentTerm;
  const payload = appends ? entryAt(state, lastIndex(before) + 1)?.payload : undefined;
  return payload?.kind === 'config' ? payload : null;
}

function promotes(event: StepEvent): SuspectStep | null {
  const { server, state } = event;
  const config = appendedConfig(event);
  if (config === null) return null;
  const behind = (config.voters?.at(-1) ?? config.servers)
    .filter(
      (one) => one !== server && (state.matchIndex[one] ?? 0) < Math.max(1, state.commitIndex),
    )
    .map((one) => `, matchIndex[${nameOf(one)}] at ${state.matchIndex[one] ?? 0}`);
  const remark = `${nameOf(server)} changed the voters with commitIndex at ${state.commitIndex}${behind.join('')}`;
  return { event, path: ['state', 'log'], remark };
}

/** The first step in which a leader lets a request wait for a disk that has stalled. */
export function heldRequestIn(events: readonly TraceEvent[]): SuspectStep | null {
  const steps = events.filter((event) => event.kind === 'step');
  for (const { server, n } of stalledWrites(events)) {
    for (const event of steps.filter((one) => one.server === server && one.n >= n)) {
      const held = newlyHeld(event).find(({ type }) => type.endsWith('Request'));
      if (held === undefined || event.state.role !== 'leader') continue;
      const remark = `${nameOf(server)} held its ${held.type}, although a leader's requests need not wait for its disk`;
      return { event, path: ['state', fieldWith(held, event.state)], remark, hasNoDecision: true };
    }
  }
  return null;
}

/** The number of steps at the end of a run that show who floods it. */
const FLOOD_STEPS = 500;

/** The last step of the handler that sends the most requests. Responses only follow them. */
export function floodIn(steps: readonly StepEvent[]): SuspectStep | null {
  const senders = new Map<string, { readonly count: number; readonly step: SuspectStep }>();
  for (const event of steps.slice(-FLOOD_STEPS)) {
    const handler = handlerOf(event.input);
    for (const [at, effect] of event.effects.entries()) {
      if (effect.type !== 'send' || effect.message.type.endsWith('Response')) continue;
      const remark = `${nameOf(event.server)} sent one more request from ${handler}, which sends the most`;
      const step = { event, path: ['effects', `${at}`], remark };
      senders.set(handler, { count: (senders.get(handler)?.count ?? 0) + 1, step });
    }
  }
  return [...senders.values()].sort((one, other) => other.count - one.count)[0]?.step ?? null;
}
