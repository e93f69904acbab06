/**
 * Finds the faulty step for a rule that a scenario checks by itself, and for a flood of messages.
 *
 * A property fails in the very step that breaks it. A scenario notices a fault later: it sees that a leader took too
 * long to repair a log, but not which step was wrong. So each such rule has finders, which recognize the kinds of step
 * that the rule is about. A finder returns a `SuspectStep`, whose `path` leads to the doubtful part of the step's
 * result.
 */
import type { Configuration } from '../../skeleton/contract/extensions.ts';
import type { Message } from '../../skeleton/contract/index.ts';
import { hasName } from '../checkers/extensions/bodies.ts';
import { sentIn } from '../run/report/stall/duty.ts';
import type { RequestLoop } from '../run/report/stall/repeated-requests.ts';
import { fieldWith, newlyHeld, stalledWrites } from '../run/report/writes.ts';
import type { RunEnding, StepEvent, TraceEvent } from '../trace/event.ts';
import { handlerOf } from '../trace/handler.ts';
import { entryAt, lastIndex, termAt } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import type { HandlerEvent } from './repeat-step.ts';
import { pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';

/** Returns the step as a suspect if it is of the finder's kind, and `null` otherwise. */
type StepFinder = (event: StepEvent) => SuspectStep | null;

/**
 * The finders of each rule, by its id, the most telling one first. A rule has several if the mistake can be in
 * different steps, such as the follower's hint and the leader's use of it.
 */
export const JUDGED_STEPS: Readonly<Record<string, readonly StepFinder[]>> = {
  'fast-backup': [ignoresHint, givesHint, usesHint],
  'free-vote-is-granted': [findsPart('RequestVoteResponse.voteGranted')],
  'free-vote-is-granted-after-restart': [findsPart('RequestVoteResponse.voteGranted')],
  'healthy-leader-stays': [breaksLease, endsTerm, invitesElection],
  'heartbeats-are-regular': [plansHeartbeat],
  'hint-is-behind-the-snapshot': [givesHint],
  'leader-checks-quorum': [leadsOn('electionTimeout'), leadsOn('heartbeatTimeout')],
  'leader-hint': [changesLeader],
  'learner-catches-up': [promotes],
  'lease-ends': [keepsLease, hearsLeader],
  'load-deposes-nobody': [plansHeartbeat],
  'log-is-short': [compacts],
  'match-index-as-shown': [findsPart('AppendEntriesResponse.matchIndex')],
  'removed-leader-steps-down': [commitsAndLeads],
  'snapshot-only-when-gone': [findsPart('InstallSnapshotRequest.type')],
  'target-wins': [ignoresCandidate],
  'timeouts-are-random': [findsPart('setTimer.ms')],
  'transfer-stops-appends': [findsPart('accepted.type'), beginsTransfer],
};

/** The rules about the whole cluster. They accuse no server, so the last step of a run is no suspect. */
export const CLUSTER_RULES = ['linearizability', 'split-votes-are-rare', 'target-wins'];

/** False if the verdict accuses another server. */
export function mayBeAccused({ server }: HandlerEvent, ended: RunEnding): boolean {
  return server === (ended.server ?? server);
}

/**
 * Looks for the last step that each finder of the broken rule recognizes. The first finder that has one gives the
 * suspect, and the next gives a second step to name.
 */
export function judgedIn(all: readonly StepEvent[], { rule }: RunEnding): SuspectStep | null {
  const steps = rule?.id === 'healthy-leader-stays' ? sinceEndedTerm(all) : all;
  const preferred = rule?.id === 'leader-hint' ? stepsOfMisledServers(steps) : [];
  const finders = JUDGED_STEPS[rule?.id ?? ''] ?? [];
  const [first, second] = finders.flatMap((find) => {
    const event = preferred.findLast(find) ?? steps.findLast(find);
    if (event === undefined) return [];
    return find(event) ?? [];
  });
  if (first === undefined) return null;
  return { ...first, second: second?.path ? second : undefined };
}

/**
 * Keeps the steps that began in or after the term of the last change of a role or a term. The verdict is about the end
 * of that term, so the election that began it must not be blamed.
 */
function sinceEndedTerm(steps: readonly StepEvent[]): readonly StepEvent[] {
  const end = steps.findLast(
    (one) => pathOf('state.role', one) ?? pathOf('state.currentTerm', one),
  );
  const endedTerm = end?.before?.currentTerm ?? 0;
  return steps.filter(({ before }) => before && before.currentTerm >= endedTerm);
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

/** Returns a finder for the steps that change or make a part, such as `state.role` or `setTimer.ms`. */
function findsPart(part: string): StepFinder {
  return (event) => {
    const path = pathOf(part, event);
    return path && { event, path };
  };
}

/** A follower rejects entries. Its `conflictIndex` is the hint that lets the leader skip back. */
function givesHint(event: StepEvent): SuspectStep | null {
  const isRejection = sentIn(event, 'AppendEntriesResponse')?.success === false;
  return isRejection ? findsPart('AppendEntriesResponse.conflictIndex')(event) : null;
}

/** A leader changes `nextIndex` after a rejection. */
function usesHint(event: StepEvent): SuspectStep | null {
  const got = receivedIn(event);
  return got?.type === 'AppendEntriesResponse' && !got.success
    ? findsPart('state.nextIndex')(event)
    : null;
}

/** A leader goes back by one entry, although the hint lets it skip more. */
function ignoresHint(event: StepEvent): SuspectStep | null {
  const { server, before, state } = event;
  const got = receivedIn(event);
  if (got?.type !== 'AppendEntriesResponse' || got.success || !got.conflictIndex) return null;
  const next = state.nextIndex[got.from] ?? 0;
  const lowest = Math.max(got.conflictIndex, (state.matchIndex[got.from] ?? 0) + 1);
  const wentBackByOne = before?.nextIndex[got.from] === next + 1;
  if (!wentBackByOne || next <= lowest) return null;
  // A leader that has entries of the conflicting term rightly stops just after them.
  if (termAt(state, next - 1) === got.conflictTerm) return null;
  const remark = `${nameOf(server)} got conflictIndex ${got.conflictIndex}, but went back by only one entry`;
  return { event, path: ['state', 'nextIndex'], remark };
}

function compacts(event: StepEvent): SuspectStep | null {
  return event.input.type === 'takeSnapshot' ? { event, path: pathOf('state.log', event) } : null;
}

/** A server changes its `leaderId`, or had to, because it stepped down or entered a new term. */
function changesLeader(event: StepEvent): SuspectStep | null {
  const path = pathOf('state.leaderId', event);
  if (event.before?.role === 'leader' && endsTerm(event)) return { event, path, beside: 'role' };
  return path || pathOf('state.currentTerm', event) ? { event, path, beside: 'currentTerm' } : null;
}

/** A leader sets or cancels its heartbeat timer, or had to set it, because the timer fired or it has just won. */
function plansHeartbeat(event: StepEvent): SuspectStep | null {
  const { server, input, before, state, effects } = event;
  if (state.role !== 'leader') return null;
  const at = effects.findLastIndex((one) => 'timer' in one && one.timer === 'heartbeat');
  if (effects[at]?.type === 'setTimer') return { event, path: ['effects', `${at}`, 'ms'] };
  if (effects[at]?.type === 'cancelTimer') {
    const remark = `${nameOf(server)} was leader, but cancelled its heartbeat timer`;
    return { event, path: ['effects', `${at}`], remark };
  }
  if (input.type !== 'heartbeatTimeout' && before?.role === 'leader') return null;
  const remark = `${nameOf(server)} was leader, but did not set its heartbeat timer`;
  return { event, path: null, remark, beside: 'role', skipped: 'setTimer' };
}

/** A leader steps down by itself, or a server starts an election. */
function endsTerm(event: StepEvent): SuspectStep | null {
  const { server, before, state } = event;
  if (before === null) return null;
  if (before.currentTerm === state.currentTerm)
    return before.role === 'leader' ? findsPart('state.role')(event) : null;
  const remark = `${nameOf(server)} started the election of term ${state.currentTerm}`;
  return state.votedFor === server ? { event, path: ['state', 'currentTerm'], remark } : null;
}

/** A server lets another one start an election: it sends TimeoutNow, or grants a pre-vote. */
function invitesElection(event: StepEvent): SuspectStep | null {
  const sent = sentIn(event, 'Custom');
  if (sent === null) return null;
  if (hasName(sent, 'TimeoutNow')) return findsPart('Custom.body')(event);
  return hasName(sent, 'PreVoteResponse') && sent.body.granted
    ? findsPart('Custom.body')(event)
    : null;
}

/** A server grants a pre-vote although it knows a leader. */
function breaksLease(event: StepEvent): SuspectStep | null {
  const leader = event.before?.leaderId;
  const grant = sentIn(event, 'Custom')?.name === 'PreVoteResponse' && invitesElection(event);
  if (!leader || !grant) return null;
  return {
    ...grant,
    remark: `${nameOf(event.server)} granted a pre-vote, although its leaderId was ${nameOf(leader)}`,
  };
}

/** Returns a finder for a leader's timeouts of one kind. In those, it had to check that a majority still responds. */
function leadsOn(timeout: StepEvent['input']['type']): StepFinder {
  return (event) =>
    event.before?.role === 'leader' && event.input.type === timeout
      ? { event, path: null, isOmission: true }
      : null;
}

/** A leader commits and stays leader, although the committed configuration may have removed it. */
function commitsAndLeads(event: StepEvent): SuspectStep | null {
  const commits = event.state.role === 'leader' && pathOf('state.commitIndex', event);
  return commits ? { event, path: ['state', 'role'], isOmission: true } : null;
}

/** A follower still believes in its leader after its heartbeat timer has fired. */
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

/** The configuration that a leader has appended to its log in this step; `null` if there is none. */
export function appendedConfig({ before, state }: StepEvent): Configuration | null {
  const appends = before?.role === 'leader' && state.currentTerm === before.currentTerm;
  const payload = appends ? entryAt(state, lastIndex(before) + 1)?.payload : undefined;
  return payload?.kind === 'config' ? payload : null;
}

/** A leader appends a configuration. The remark lists the voters that have not caught up yet. */
function promotes(event: StepEvent): SuspectStep | null {
  const { server, state } = event;
  const config = appendedConfig(event);
  if (config === null) return null;
  // The last list has the new voters, also in a joint configuration.
  const newVoters = config.voters?.at(-1) ?? config.servers;
  const caughtUpAt = Math.max(1, state.commitIndex);
  const behind = newVoters
    .filter((voter) => voter !== server && (state.matchIndex[voter] ?? 0) < caughtUpAt)
    .map((one) => `, matchIndex[${nameOf(one)}] at ${state.matchIndex[one] ?? 0}`);
  const remark = `${nameOf(server)} changed the voters with commitIndex at ${state.commitIndex}${behind.join('')}`;
  return { event, path: ['state', 'log'], remark };
}

/** In lab 2H, finds the first step in which a leader keeps a request in its state to wait for a stalled disk. */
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

/**
 * Finds the handler that sends the most requests, and returns its last step that sends one. Responses only follow
 * requests, so they do not count.
 *
 * @param loop - The requests that a server repeats. If that handler sends them, the remark says so.
 */
export function floodIn(steps: readonly StepEvent[], loop: RequestLoop | null): SuspectStep | null {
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
  const [busiest] = [...senders.values()].sort((one, other) => other.count - one.count);
  if (busiest === undefined) return null;
  const handler = handlerOf(busiest.step.event.input);
  if (loop === null || handlerOf(loop.last.step.input) !== handler) return busiest.step;
  const { step: event, effectAt, text } = loop.last;
  const remark = `${nameOf(event.server)} ${text}. It did so in ${handler}, which sends the most`;
  return { event, path: ['effects', `${effectAt}`], remark };
}
