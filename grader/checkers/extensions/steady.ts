/**
 * The rules of lab 2F, which keeps the leader steady: pre-vote (dissertation §9.6) and leadership transfer (§3.10).
 *
 * These rules hold at every step. The scenarios of the lab judge those that need a clock.
 */
import type { Bodies, Named } from '../../../skeleton/contract/extensions.ts';
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { RunInfo, StepEvent } from '../../trace/event.ts';
import { lastIndex, lastTerm } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { unconvinced, type VoterLists, votersOf } from '../../trace/voters.ts';
import { HARMLESS } from '../harmless.ts';
import type { Property } from '../property.ts';
import { actedAsLeader, configurationAt, majority, perServer } from '../servers.ts';
import { hasName, wellFormedBodies } from './bodies.ts';

const FIRST_STEP =
  'No server has sent a PreVoteRequest. Begin with step 1 of labs/2F/README.md. ' +
  'In TypeScript, raft.ts must export `extended`, and that Raft must have the pre-vote.';

/**
 * A granted pre-vote counts for the term that its receiver has when it arrives, or for the term in the response if that
 * is higher. The response can have an older term, because a voter need not adopt the term of a PreVoteRequest.
 */
const electionFollowsPreVote: Property = {
  id: 'election-follows-pre-vote',
  sentence:
    'A server starts an election only after a majority has granted its pre-vote, or after a TimeoutNow of its term.',
  paper: 'dissertation §9.6, §3.10',
  ...HARMLESS.unsettles,
  watch(run) {
    /** For each server: the term for which each voter's last grant counts, and the highest term of a TimeoutNow. */
    const termsOf = perServer(() => ({ grants: new Map<ServerId, number>(), timeoutNow: -1 }));
    /** True once any server has sent a PreVoteRequest. Until then, a report tells the student where to begin. */
    let hasAsked = false;
    return (event) => {
      if (event.kind !== 'step' || event.before === null) return null;
      const { server, before, state } = event;

      // Record the grants and the TimeoutNow that the server receives.
      const terms = termsOf(server);
      const response = received(event, 'PreVoteResponse');
      if (response?.body.granted)
        terms.grants.set(response.from, Math.max(response.term, before.currentTerm));
      terms.timeoutNow = Math.max(terms.timeoutNow, received(event, 'TimeoutNow')?.term ?? -1);
      hasAsked ||= sent(event, 'PreVoteRequest').length > 0;

      // Judge a step that starts an election.
      const startsElection = state.currentTerm > before.currentTerm && state.role !== 'follower';
      const hasTimeoutNow = terms.timeoutNow >= before.currentTerm;
      if (!startsElection || hasTimeoutNow) return null;
      const others = run.servers.filter(
        (id) => id !== server && (terms.grants.get(id) ?? -1) >= before.currentTerm,
      );
      const voters = unconvinced(votersIn(before, run), [server, ...others]);
      // A majority of each list of voters has granted the pre-vote.
      if (voters === undefined) return null;
      const text = `${nameOf(server)} started an election in term ${state.currentTerm} without winning a pre-vote.`;
      if (!hasAsked) return `${text} ${FIRST_STEP}`;
      return (
        `${text} Pre-votes from other servers in term ${before.currentTerm}: ${others.length === 0 ? 'none' : namesOf(others)}. ` +
        `A majority is ${majority(voters)} of ${voters.length} servers. It got no TimeoutNow of that term.`
      );
    };
  },
};

const upToDatePreVotes: Property = {
  id: 'up-to-date-pre-votes',
  sentence:
    'A server grants a pre-vote only if the sender’s log is at least as up-to-date as its own.',
  paper: 'dissertation §9.6',
  ...HARMLESS.unsettles,
  watch: () => (event) => {
    if (event.kind !== 'step') return null;
    const request = received(event, 'PreVoteRequest');
    if (request === null) return null;
    const grants = sent(event, 'PreVoteResponse').some(
      ({ to, body }) => to === request.from && body.granted,
    );
    const { lastLogIndex, lastLogTerm } = request.body;
    const [index, term] = [lastIndex(event.state), lastTerm(event.state)];
    const isUpToDate = lastLogTerm > term || (lastLogTerm === term && lastLogIndex >= index);
    if (!grants || isUpToDate) return null;
    const [voter, sender] = [nameOf(event.server), nameOf(request.from)];
    return (
      `${voter} granted a pre-vote to ${sender}, but ${sender}'s log is older. ` +
      `Last entries: ${sender} (index ${lastLogIndex}, term ${lastLogTerm}), ${voter} (index ${index}, term ${term}).`
    );
  },
};

const preVotePromisesNothing: Property = {
  id: 'pre-vote-promises-nothing',
  sentence:
    'A pre-vote uses up no vote, and does not restart the election timer of the server that is asked.',
  paper: 'dissertation §9.6 and the handout of lab 2F',
  ...HARMLESS.stalls,
  watch: () => (event) => {
    if (event.kind !== 'step') return null;
    const { server, before, state, effects } = event;
    const request = received(event, 'PreVoteRequest');
    if (request === null || before === null) return null;
    const cause = `because of a PreVoteRequest from ${nameOf(request.from)}`;
    if (state.votedFor !== null && state.votedFor !== before.votedFor)
      return `${nameOf(server)} set votedFor ${cause}`;
    const keepsTermAndRole = state.currentTerm === before.currentTerm && state.role === before.role;
    const restartsTimer = effects.some(
      (effect) => effect.type === 'setTimer' && effect.timer === 'election',
    );
    if (!keepsTermAndRole || !restartsTimer) return null;
    return `${nameOf(server)} restarted its election timer ${cause}`;
  },
};

/** Counts the acknowledgements that reached the leader, and does not trust its `matchIndex`. */
const targetHasWholeLog: Property = {
  id: 'target-has-whole-log',
  sentence:
    'Only a leader sends TimeoutNow, and only to a voter that has acknowledged its whole log.',
  paper: 'dissertation §3.10',
  ...HARMLESS.unsettles,
  watch(run) {
    /** For each server: the highest index that each other server has acknowledged to it in its current term. */
    const acksOf = perServer(() => new Map<ServerId, number>());
    return (event) => {
      if (event.kind !== 'step') return null;
      const { server, before, state, input } = event;
      const acks = acksOf(server);
      if (before?.currentTerm !== state.currentTerm) acks.clear();
      if (input.type === 'deliver' && input.message.term === state.currentTerm) {
        const { message } = input;
        const acknowledges =
          message.type === 'InstallSnapshotResponse' ||
          (message.type === 'AppendEntriesResponse' && message.success);
        if (acknowledges)
          acks.set(message.from, Math.max(acks.get(message.from) ?? 0, message.matchIndex));
      }
      for (const { to } of sent(event, 'TimeoutNow')) {
        const problem = problemOfTarget(event, to, acks.get(to) ?? 0, run);
        if (problem !== null)
          return `${nameOf(server)} sent TimeoutNow to ${nameOf(to)}, ${problem}`;
      }
      return null;
    };
  },
};

/**
 * Says why a server must not send TimeoutNow to `target`, or returns `null`. The step may also append an entry, and may
 * have sent the message first. So the log before the step counts, and so do the voters before and after it.
 */
function problemOfTarget(
  event: StepEvent,
  target: ServerId,
  acknowledged: number,
  run: RunInfo,
): string | null {
  const { before, state } = event;
  if (before === null || !actedAsLeader(event)) return `but is a ${state.role}`;
  const voters = [before, state].flatMap((one) => votersIn(one, run).flat());
  if (!voters.includes(target)) return 'which is not a voter';
  if (acknowledged >= lastIndex(before)) return null;
  return `which has acknowledged only index ${acknowledged}. The log ends at index ${lastIndex(before)}.`;
}

/** The properties that labs 2F and 2G add to those of lab 2E. None of them caps the points. */
export const steadyProperties: readonly Property[] = [
  wellFormedBodies,
  electionFollowsPreVote,
  upToDatePreVotes,
  preVotePromisesNothing,
  targetHasWholeLog,
];

function votersIn(state: ServerState, run: RunInfo): VoterLists {
  return votersOf(configurationAt(state, lastIndex(state), run.initial), run);
}

function received<N extends keyof Bodies>({ input }: StepEvent, name: N): Named<N> | null {
  return input.type === 'deliver' && hasName(input.message, name) ? input.message : null;
}

function sent<N extends keyof Bodies>({ effects }: StepEvent, name: N): readonly Named<N>[] {
  const messages: Named<N>[] = [];
  for (const effect of effects) {
    if (effect.type === 'send' && hasName(effect.message, name)) messages.push(effect.message);
  }
  return messages;
}
