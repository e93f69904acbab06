/**
 * The work of a leader. It has one entry and one round of confirmations under way at a time. Orders and reads that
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
  type Errand,
  type Order,
  type RoundName,
  send,
  type Ticket,
  withNewest,
} from './packets.ts';

/** A read, and the server at which it waits. */
type Applicant = Ticket & { readonly server: ServerId };

type Poll = {
  /** The `commitIndex` when the round began. */
  readonly index: number;
  readonly confirmed: readonly ServerId[];
  readonly reads: readonly Applicant[];
};

/** The state of a leader, which lasts for one term. */
export type Office = RoundName & {
  readonly orders: readonly Order[];
  /** The index of the last proposal, or `null` until Raft has answered it. */
  readonly proposedIndex: number | null;
  readonly reads: readonly Applicant[];
  readonly poll: Poll | null;
};

/** The index and the term of the last applied entry. */
export type Reached = { readonly lastApplied: number; readonly appliedTerm: number };

/** Returns the state for the current term, or `null` if the server is not the leader. */
export function currentOffice(office: Office | null, env: ServiceEnvironment): Office | null {
  const { role, currentTerm: term } = env.raft;
  if (role !== 'leader') return null;
  if (office?.term === term) return office;
  return { term, round: 0, orders: [], proposedIndex: 0, reads: [], poll: null };
}

/** Queues a request that waits at `server`. */
export function enqueue(office: Office, errand: Errand, server: ServerId): Office {
  if (errand.type !== 'read') return { ...office, orders: withNewest(office.orders, errand) };
  const { client, number } = errand;
  return { ...office, reads: withNewest(office.reads, { client, number, server }) };
}

/** Counts a confirmation, if it is new and belongs to the open round. */
export function countConfirmation(office: Office, name: RoundName, from: ServerId): Office {
  const { poll, term, round } = office;
  if (name.term !== term || name.round !== round) return office;
  if (poll === null || poll.confirmed.includes(from)) return office;
  return { ...office, poll: { ...poll, confirmed: [...poll.confirmed, from] } };
}

/** Asks the servers that have not confirmed the open round. */
export function questions({ poll, term, round }: Office, env: ServiceEnvironment): ServiceEffect[] {
  const silent = env.servers.filter((server) => poll !== null && !poll.confirmed.includes(server));
  return silent.map((server) => send(server, { type: 'question', term, round }, env));
}

/** Does all that can be done now. The leader sends a read index also to itself as a packet. */
export function lead(
  office: Office,
  reached: Reached,
  env: ServiceEnvironment,
): ServiceStep<Office> {
  const { poll, reads, orders, proposedIndex } = office;
  const followedBy = (next: Office, effects: readonly ServiceEffect[]): ServiceStep<Office> => {
    const rest = lead(next, reached, env);
    return { state: rest.state, effects: [...effects, ...rest.effects] };
  };

  if (poll !== null && 2 * poll.confirmed.length > env.servers.length) {
    const answers = poll.reads.map(({ server, ...ticket }) =>
      send(server, { type: 'read-index', ...ticket, index: poll.index }, env),
    );
    return followedBy({ ...office, poll: null }, answers);
  }

  const knowsCommits = reached.appliedTerm === office.term;
  if (poll === null && reads.length > 0 && knowsCommits) {
    const opened = { index: env.raft.commitIndex, confirmed: [env.id], reads };
    const next = { ...office, round: office.round + 1, reads: [], poll: opened };
    return followedBy(next, questions(next, env));
  }

  const needsEntry = orders.length > 0 || (reads.length > 0 && !knowsCommits);
  if (needsEntry && proposedIndex !== null && proposedIndex <= reached.lastApplied) {
    return {
      state: { ...office, orders: [], proposedIndex: null },
      effects: [{ type: 'propose', command: orders }],
    };
  }
  return { state: office, effects: [] };
}
