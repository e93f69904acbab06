/**
 * The history of a run that the exhaustive search must keep in its states, because the rules depend on it.
 *
 * Two runs can lead to the same server states, although in one of them a server cast a vote and then forgot it. Another
 * vote breaks a rule only in that run. So the search must not treat the two as one state.
 *
 * The history has two parts: the past of each server, and facts about the whole cluster, such as "s1 was elected in
 * term 2". The search only compares them. The properties still give the verdicts.
 */
import type { Effect, Message, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import {
  type Confirmed,
  confirmAppend,
  nothingConfirmed,
} from '../../checkers/properties/confirmed.ts';
import { actedAsLeader, becameLeader, firstChange } from '../../checkers/servers.ts';
import type { StepEvent } from '../../trace/event.ts';
import { entryAt, lastIndex, termAt } from '../../trace/log.ts';

/** The past of one server. Lists are sorted and have no duplicates. */
export interface ServerPast {
  /** The votes that it cast, such as `3 s1` for its vote for s1 in term 3. */
  readonly given: readonly string[];
  /** The requests that it received, by sender and term. */
  readonly requests: readonly string[];
  /** The servers that voted for it in its current term since its last restart, or `ELECTED` once it has won. */
  readonly votes: readonly string[];
  /** The servers that granted it a pre-vote in its current term, in labs 2F and 2G. */
  readonly preVotes: readonly ServerId[];
  /** The highest index that each server acknowledged in its term. */
  readonly acks: Readonly<Record<ServerId, number>>;
  /** The part of its log that is known to match the leader's. */
  readonly confirmed: Readonly<Confirmed>;
  /** Its highest commitIndex so far. */
  readonly committed: number;
  /** The last index that its state machine has applied. */
  readonly applied: number;
}

export const noPast: ServerPast = {
  given: [],
  requests: [],
  votes: [],
  preVotes: [],
  acks: {},
  confirmed: nothingConfirmed(),
  committed: 0,
  applied: 0,
};

/** The past of a server after one more step. */
export function pastAfter(past: ServerPast, event: StepEvent, isExtended: boolean): ServerPast {
  const { before, state, effects, input } = event;
  const message = input.type === 'deliver' ? input.message : null;
  const isSameTerm = before !== null && before.currentTerm === state.currentTerm;
  const { votes, preVotes, acks } = isSameTerm ? past : noPast;
  // Only a message of the current term counts as a vote or an acknowledgement.
  const current = message?.term === state.currentTerm ? message : null;
  return {
    given: withAll(past.given, effects.flatMap(votesIn)),
    requests: withAll(past.requests, message === null ? [] : requestsIn(message)),
    votes: votesAfter(votes, current, state),
    preVotes: isExtended ? withAll(preVotes, preVotesIn(current)) : preVotes,
    acks: acksAfter(acks, current),
    confirmed: confirmedAfter(past.confirmed, message, state),
    committed: Math.max(past.committed, state.commitIndex),
    applied: effects.reduce(
      (last, effect) => (effect.type === 'apply' ? effect.index : last),
      before === null ? 0 : past.applied,
    ),
  };
}

/** Replaces the list of votes once a server has won, so that it does not matter who voted for it. */
const ELECTED = ['a majority'];

/** Once a server has won, further votes make no difference. */
function votesAfter(
  votes: readonly string[],
  message: Message | null,
  { role }: ServerState,
): readonly string[] {
  if (role === 'leader' || votes === ELECTED) return ELECTED;
  const isVote = message?.type === 'RequestVoteResponse' && message.voteGranted;
  return isVote ? withAll(votes, [message.from]) : votes;
}

function acksAfter(
  acks: Readonly<Record<ServerId, number>>,
  message: Message | null,
): Readonly<Record<ServerId, number>> {
  if (message?.type !== 'AppendEntriesResponse' || !message.success) return acks;
  const { from, matchIndex } = message;
  return matchIndex > (acks[from] ?? 0) ? { ...acks, [from]: matchIndex } : acks;
}

function withAll(list: readonly string[], more: readonly string[]): readonly string[] {
  return more.length === 0 ? list : [...new Set([...list, ...more])].sort();
}

/** The vote that an effect casts, if any. A candidate that asks for votes has voted for itself. */
function votesIn(effect: Effect): readonly string[] {
  if (effect.type !== 'send') return [];
  const { message } = effect;
  if (message.type === 'RequestVoteRequest') return [`${message.term} ${message.from}`];
  const isVote = message.type === 'RequestVoteResponse' && message.voteGranted;
  return isVote ? [`${message.term} ${message.to}`] : [];
}

function preVotesIn(message: Message | null): readonly ServerId[] {
  if (message?.type !== 'Custom' || message.name !== 'PreVoteResponse') return [];
  // The body can be any JSON, even `null`. `Object` makes it safe to read a field.
  return Object(message.body).granted === true ? [message.from] : [];
}

function requestsIn(message: Message): readonly string[] {
  const { type, from, term } = message;
  if (type === 'AppendEntriesRequest') return [`${from} ${term}`];
  if (type !== 'RequestVoteRequest') return [];
  return [`${from} ${term} ${message.lastLogIndex} ${message.lastLogTerm}`];
}

function confirmedAfter(
  before: Readonly<Confirmed>,
  message: Message | null,
  state: ServerState,
): Readonly<Confirmed> {
  if (message?.type !== 'AppendEntriesRequest') return before;
  const confirmed = { ...before };
  confirmAppend(confirmed, message, state);
  return confirmed;
}

/**
 * Returns the facts about the whole cluster that a step adds: who leads a term, and which entries exist, are committed
 * or are applied. Each is a tuple, such as `['leads', 's1', 2]`.
 */
export function factsOf(event: StepEvent): readonly unknown[] {
  const { before, state, server, effects, crashed } = event;
  const { currentTerm, log, commitIndex } = state;
  const facts: unknown[] = effects.flatMap((effect) => factsIn(effect));
  if (crashed) return facts;
  if (becameLeader(event))
    facts.push(['elected', server, currentTerm, log.map(({ term }) => term)]);
  for (let index = firstChange(event); index <= lastIndex(state); index++) {
    facts.push(['entry', index, entryAt(state, index), termAt(state, index - 1)]);
  }
  if (before === null || !actedAsLeader(event)) return facts;
  for (let index = before.commitIndex + 1; index <= commitIndex; index++) {
    facts.push(['committed', index, entryAt(state, index), currentTerm]);
  }
  return facts;
}

function factsIn(effect: Effect): readonly unknown[] {
  if (effect.type === 'apply') return [['applied', effect.index, effect.entry]];
  if (effect.type !== 'send' || effect.message.type !== 'AppendEntriesRequest') return [];
  const { entries, prevLogIndex, prevLogTerm, term, from } = effect.message;
  const sent = entries.map((entry, place) => {
    const termBefore = entries[place - 1]?.term ?? prevLogTerm;
    return ['entry', prevLogIndex + place + 1, entry, termBefore];
  });
  return [['leads', from, term], ...sent];
}
