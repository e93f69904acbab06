/**
 * The work of a leader. It has one entry and one round of confirmations under way at a time. Writes and reads that
 * arrive meanwhile share the next entry and the next round.
 *
 * @module
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type {
  ServiceEffect,
  ServiceEnvironment,
  ServiceStep,
} from '../../../skeleton/contract/service.ts';
import {
  type AnyRequest,
  type LoggedRequest,
  type NumberedRequest,
  type RoundName,
  send,
  withNewest,
} from './packets.ts';

/** A read, and the server at which it waits. */
type QueuedRead = NumberedRequest & { readonly server: ServerId };

type OpenRound = {
  /** The `commitIndex` when the round began. */
  readonly index: number;
  readonly confirmed: readonly ServerId[];
  readonly reads: readonly QueuedRead[];
};

/** The state of a leader, which lasts for one term. */
export type LeaderWork = RoundName & {
  readonly requests: readonly LoggedRequest[];
  /** The index of the last proposal, or `null` until Raft has answered it. */
  readonly proposedIndex: number | null;
  readonly reads: readonly QueuedRead[];
  readonly open: OpenRound | null;
};

/** The index and the term of the last applied entry. */
export type LastAppliedEntry = { readonly lastApplied: number; readonly appliedTerm: number };

/** Returns the state for the current term, or `null` if the server is not the leader. */
export function currentWork(work: LeaderWork | null, env: ServiceEnvironment): LeaderWork | null {
  const { role, currentTerm: term } = env.raft;
  if (role !== 'leader') return null;
  if (work?.term === term) return work;
  return { term, round: 0, requests: [], proposedIndex: 0, reads: [], open: null };
}

/** Queues a request that waits at `server`. */
export function enqueue(work: LeaderWork, request: AnyRequest, server: ServerId): LeaderWork {
  if (request.type !== 'read') return { ...work, requests: withNewest(work.requests, request) };
  const { client, number } = request;
  return { ...work, reads: withNewest(work.reads, { client, number, server }) };
}

/** Counts a confirmation, if it is new and belongs to the open round. */
export function countConfirmation(work: LeaderWork, name: RoundName, from: ServerId): LeaderWork {
  const { open, term, round } = work;
  if (name.term !== term || name.round !== round) return work;
  if (open === null || open.confirmed.includes(from)) return work;
  return { ...work, open: { ...open, confirmed: [...open.confirmed, from] } };
}

/** Asks the servers that have not confirmed the open round. */
export function questions(
  { open, term, round }: LeaderWork,
  env: ServiceEnvironment,
): ServiceEffect[] {
  const silent = env.servers.filter((server) => open !== null && !open.confirmed.includes(server));
  return silent.map((server) => send(server, { type: 'question', term, round }, env));
}

/** Does all that can be done now. The leader sends a read index also to itself as a packet. */
export function lead(
  work: LeaderWork,
  applied: LastAppliedEntry,
  env: ServiceEnvironment,
): ServiceStep<LeaderWork> {
  const { open, reads, requests, proposedIndex } = work;
  const followedBy = (
    next: LeaderWork,
    effects: readonly ServiceEffect[],
  ): ServiceStep<LeaderWork> => {
    const rest = lead(next, applied, env);
    return { state: rest.state, effects: [...effects, ...rest.effects] };
  };

  if (open !== null && 2 * open.confirmed.length > env.servers.length) {
    const answers = open.reads.map(({ server, ...name }) =>
      send(server, { type: 'read-index', ...name, index: open.index }, env),
    );
    return followedBy({ ...work, open: null }, answers);
  }

  const knowsCommits = applied.appliedTerm === work.term;
  if (open === null && reads.length > 0 && knowsCommits) {
    const opened = { index: env.raft.commitIndex, confirmed: [env.id], reads };
    const next = { ...work, round: work.round + 1, reads: [], open: opened };
    return followedBy(next, questions(next, env));
  }

  const needsEntry = requests.length > 0 || (reads.length > 0 && !knowsCommits);
  if (needsEntry && proposedIndex !== null && proposedIndex <= applied.lastApplied) {
    return {
      state: { ...work, requests: [], proposedIndex: null },
      effects: [{ type: 'propose', command: requests }],
    };
  }
  return { state: work, effects: [] };
}
