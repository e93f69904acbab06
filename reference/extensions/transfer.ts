/**
 * Chapter 12: leadership transfer (dissertation §3.10).
 *
 * Without it, a planned restart of the leader costs as much as a crash. No command is accepted until an election timer
 * fires, and chance decides which server leads next. With it, the pause is a few round trips.
 *
 * The target of a transfer wins an ordinary election. Only its timer is early, and safety never depends on timers.
 *
 * @module
 */
import type { Envelope, Environment, ServerId, Step } from '../../skeleton/contract/index.ts';
import { peers } from '../configuration.ts';
import { rejected } from '../effects.ts';
import { lastIndex } from '../log.ts';
import { electionTimeoutMaxMs, heartbeatIntervalMs } from '../timing.ts';
import { afterResponses, andThen, is, type Layered, only, type State, tell } from './layer.ts';

/** Lets an administrator choose the next leader. */
export function withTransfer(inner: Layered): Layered {
  return {
    ...inner,
    ...afterResponses(inner, (s, from, env) =>
      transferOf(s)?.to === from ? sendTimeoutNow(s, from, env) : only(s),
    ),
    clientRequest: (s, command, env) =>
      transferOf(s) ? only(s, rejected(null)) : inner.clientRequest(s, command, env),
    changeServers: (s, servers, env) =>
      transferOf(s) ? only(s, rejected(null)) : inner.changeServers(s, servers, env),
    heartbeatTimeout: (s, env) => inner.heartbeatTimeout(abortTransfer(s), env),
    handleCustom: (state, m, env) =>
      andThen(inner.handleCustom(state, m, env), (s) => {
        if (is(m, 'TransferLeadership')) return transferLeadership(s, m.body.to, env);
        return is(m, 'TimeoutNow') ? handleTimeoutNow(inner, s, m, env) : only(s);
      }),
  };
}

/** The transfer that is under way. It ends with the leadership, so a server that leads again accepts commands. */
export function transferOf(s: State): State['transfer'] {
  return s.role === 'leader' && s.transfer?.term === s.currentTerm ? s.transfer : null;
}

/**
 * A leader begins a transfer to another member, and appends nothing until it ends.
 *
 * Paper   dissertation §3.10 "The prior leader stops accepting new client requests."
 * Spec    TransferLeadership(i, j)
 *
 * Why it rejects commands: `s1` hands over to `s2`, which needs the whole log to win. Under steady load, `s2` would
 * always lack the newest entry.
 *
 * Story   planned-restart
 *
 * Why a repeated request changes nothing: each one would delay the end of a transfer that cannot succeed.
 */
function transferLeadership(s: State, to: ServerId, env: Environment): Step<State> {
  const mayBegin = s.role === 'leader' && !transferOf(s) && peers(s, env).includes(to);
  if (!mayBegin) return only(s);
  return sendTimeoutNow({ ...s, transfer: { term: s.currentTerm, to, beats: 0 } }, to, env);
}

/**
 * A leader sends `TimeoutNow` once the target has its whole log, and again after each response, because it may be lost.
 *
 * Paper   dissertation §3.10 "The prior leader fully updates the target server's log to match its own"
 * Spec    SendTimeoutNow(i)
 *
 * Why the whole log: `s2` lacks an entry that `s1` and `s3` have. Its new term deposes `s1`, and both deny their votes.
 * Now nobody leads until an election timer fires.
 */
function sendTimeoutNow(s: State, to: ServerId, env: Environment): Step<State> {
  const hasWholeLog = s.matchIndex[to] === lastIndex(s);
  return hasWholeLog ? only(s, tell(s, { to, name: 'TimeoutNow', body: null }, env)) : only(s);
}

/**
 * The target starts an election at once.
 *
 * Paper   dissertation §3.10 "This request has the same effect as the target server's election timer firing"
 * Spec    HandleTimeoutNow(i, m)
 *
 * Why without a pre-vote: all servers still hear the leader, and would deny it.
 *
 * Why only in this term: a late copy of the message would depose a later leader.
 */
function handleTimeoutNow(inner: Layered, s: State, m: Envelope, env: Environment): Step<State> {
  return m.term === s.currentTerm ? inner.electionTimeout(s, env) : only(s);
}

/**
 * Counts a heartbeat, and aborts a transfer that has lasted for an election timeout.
 *
 * Paper   dissertation §3.10 "If leadership transfer does not complete after about an election timeout, the prior leader
 *         aborts the transfer and resumes accepting client requests."
 * Spec    AbortTransfer(i)
 *
 * Why: if the target is down, a healthy leader would reject every command for ever.
 */
function abortTransfer(s: State): State {
  const transfer = transferOf(s);
  if (!transfer) return s;
  const isOver = transfer.beats * heartbeatIntervalMs >= electionTimeoutMaxMs;
  return { ...s, transfer: isOver ? null : { ...transfer, beats: transfer.beats + 1 } };
}
