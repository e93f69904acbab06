/**
 * The duties of the pre-vote in labs 2F and 2G (dissertation §9.6).
 *
 * Each duty judges one step. It returns a description if the step neglects it, `met` if it is fulfilled or no longer
 * applies, and `null` if the step says nothing about it. See `duty.ts`.
 */
import type { ServerId } from '../../../../skeleton/contract/index.ts';
import { hasName } from '../../../checkers/extensions/bodies.ts';
import { lastIndex, lastTerm } from '../../../trace/log.ts';
import { nameOf } from '../../../trace/server-name.ts';
import { unconvinced } from '../../../trace/voters.ts';
import { TIMEOUT_MAX_MS } from '../timers.ts';
import { type Duty, type DutyOutcome, type DutyStep, sentIn } from './duty.ts';
import { hasLeader } from './election-duties.ts';

export const preVoteDuties: readonly Duty[] = [asksAllVoters, grantsPreVote, usesPreVotes];

/**
 * The time for which a shortfall must last. For a shorter time, a correct Raft may still trust its old leader, or may
 * ignore the late responses to an earlier round of pre-votes.
 */
const waitMs = 2 * TIMEOUT_MAX_MS;

function asksAllVoters(step: DutyStep): DutyOutcome {
  // Without a receiver, this tells whether the step asks anybody.
  const asks = (to?: ServerId): boolean => sentIn(step, 'Custom', to)?.name === 'PreVoteRequest';
  if (hasLeader(step)) return 'met';
  if (step.input.type !== 'electionTimeout' || !asks()) return null;
  const peer = step.voters.flat().find((one) => one !== step.server && !asks(one));
  if (peer === undefined) return 'met';
  return { text: `did not ask ${nameOf(peer)} for its pre-vote`, isPartial: true, waitMs };
}

/** A server that has not heard a leader for a whole timeout must grant a pre-vote if the asker's log is up to date. */
function grantsPreVote(step: DutyStep): DutyOutcome {
  const { got, before, at, heardAt } = step;
  const sent = sentIn(step, 'Custom');
  const hasGranted = sent !== null && hasName(sent, 'PreVoteResponse') && sent.body.granted;
  if (hasLeader(step) || hasGranted) return 'met';
  if (!got || !hasName(got, 'PreVoteRequest') || at - heardAt <= TIMEOUT_MAX_MS) return null;
  // Negative if the asker's log is older than the voter's.
  const logOrder =
    got.body.lastLogTerm - lastTerm(before) || got.body.lastLogIndex - lastIndex(before);
  if (got.term < before.currentTerm || logOrder < 0) return null;
  const text = `heard no leader, but did not give its pre-vote to ${nameOf(got.from)}, whose log is up to date`;
  return { text, waitMs };
}

/** A server with a majority of the pre-votes must start an election. */
function usesPreVotes(step: DutyStep): DutyOutcome {
  const { server, got, before, state, voters, preVotes } = step;
  if (hasLeader(step) || state.currentTerm > before.currentTerm) return 'met';
  if (!got || !hasName(got, 'PreVoteResponse')) return null;
  const hasMajority = !unconvinced(voters, [server, ...preVotes]);
  if (!hasMajority) return null;
  return { text: 'had a majority of the pre-votes, but started no election', waitMs };
}
