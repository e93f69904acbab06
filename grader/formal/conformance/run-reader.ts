/**
 * Turns each step of a recorded run into a query for the specification: "may this server, in this state and with this
 * input, go to that state and send those messages?"
 *
 * A query needs more than the step's own event has: for example the server's disk, the entries that it has applied, and
 * the votes that it has received. So the reader must see all events in order, and keeps track of these things.
 */

import type { LogEntry, Message, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { noPastCommit, noteCommit, wasCommitted } from '../../checkers/properties/past-commits.ts';
import { perServer } from '../../checkers/servers.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { isExtended } from '../../trace/administrator.ts';
import type { RunInfo, StepEvent, TraceEvent } from '../../trace/event.ts';
import { snapshotIndex } from '../../trace/log.ts';
import { modelValueOf } from '../tla/values/table.ts';
import type { Func, Value } from '../tla/values/value.ts';
import { Disks } from './disk.ts';
import { entriesValue, serversValue } from './messages.ts';
import { actionOf, changed, RecordedValues } from './recorded-values.ts';
import { indexesValue, type ServerIdentity } from './server.ts';
import { asksForPreVotes, extendedActionOf, Signals } from './signals.ts';
import type { RecordedStep } from './step-match.ts';

export interface RecordedRun {
  readonly run: RunInfo;
  readonly events: readonly TraceEvent[];
}

export interface ReadStep {
  readonly step: RecordedStep;
  /** A persistence error in the middle of the step, in one sentence. */
  readonly disk: string | null;
}

/** Everything that the reader knows about a server between two of its steps. */
interface KnownServer {
  readonly state: ServerState;
  /** The entries that the state machine has received. */
  readonly applied: readonly LogEntry[];
  /**
   * The entries up to its commitIndex. They become the specification's `applied`, because the specification applies
   * each entry as soon as it is committed, while the code may do so later.
   */
  readonly committed: readonly LogEntry[];
  /** True for a candidate that has begun a pre-vote. It may have given up the votes of its term. */
  readonly isInPreVote: boolean;
  /** `state` as a TLA+ value, kept for the next step; `null` if the step was skipped. */
  value: Func | null;
}

/** The votes that a server got in one term. */
interface Votes {
  readonly term: number;
  readonly from: Set<ServerId>;
}

/** The highest index that each follower has acknowledged to one leader in one term. */
interface Acknowledged {
  readonly term: number;
  readonly indexes: Map<ServerId, number>;
}

export const NO_SLOW_DISKS =
  'Raft.tla has an instant disk, so it cannot judge a run of lab 2H, and no command compares runs with RaftDisk.tla. To check the rules of that lab: npx raft-lab lab 2H';

const NOTHING: readonly LogEntry[] = Object.freeze([]);

/** Reads the events of one run in order. */
export class RunReader {
  readonly #run: RunInfo;
  /** All servers of the run, including those that it adds. */
  readonly #all: readonly ServerId[];
  readonly #values: RecordedValues;
  /** The pre-vote and TimeoutNow messages; `null` outside labs 2F and 2G. */
  readonly #signals: Signals | null;
  readonly #servers = new Map<ServerId, KnownServer>();
  /** All messages so far, as TLA+ values. A repeated message is not judged, because the network may duplicate any. */
  readonly #sentBefore = new Set<Value>();
  /**
   * The messages of skipped steps. Converting is slow, so each enters `#sentBefore` only when a similar one is sent.
   */
  #skipped: Message[] = [];
  /** The acknowledgements that were sent to each server. Only the latest term is kept. */
  readonly #acknowledged = new Map<ServerId, Acknowledged>();
  /** The votes that each server received. Only the latest term is kept. */
  readonly #votes = new Map<ServerId, Votes>();
  readonly #pastCommitsOf = perServer(noPastCommit);
  readonly #disks: Disks;

  /** @throws SubmissionError if the run has slow disks. */
  constructor({ run, events }: RecordedRun) {
    if (run.slowDisks) throw new SubmissionError(NO_SLOW_DISKS);
    this.#run = run;
    this.#values = new RecordedValues(run);
    this.#signals = isExtended(run) ? new Signals() : null;
    this.#all = serversOf(run, events);
    this.#disks = new Disks(run);
  }

  /** Takes note of the next event, and returns its query; `null` if the event is not a step. */
  read(event: TraceEvent): ReadStep | null {
    if (event.kind !== 'step') {
      this.skip(event);
      return null;
    }
    this.#signals?.see(event);
    const known = this.#knownAfter(event);
    const step = this.#stepOf(event, known);
    known.value = step.query.after;
    for (const message of step.query.sent) this.#sentBefore.add(message);
    return { step, disk: this.#remember(event, known) };
  }

  /** Takes note of the next event, but builds no query. That is much faster than `read`. */
  skip(event: TraceEvent): void {
    if (event.kind === 'puppet') this.#noteAcknowledgement(event.message);
    if (event.kind !== 'step') return;
    this.#signals?.see(event);
    this.#remember(event, this.#knownAfter(event));
    for (const effect of event.effects)
      if (effect.type === 'send') this.#skipped.push(effect.message);
  }

  /** Computes what is known about a server after its step. */
  #knownAfter(event: StepEvent): KnownServer {
    const { server, before, state, effects } = event;
    const known = before === null ? undefined : this.#servers.get(server);
    const applied = this.#values.applied(
      known?.applied ?? NOTHING,
      known?.committed ?? NOTHING,
      event,
    );
    const isRestored = known === undefined || effects.some(({ type }) => type === 'restore');
    // A real election raises the term. A candidate that times out and keeps its term is in a pre-vote.
    const isCandidateInOldTerm =
      state.role === 'candidate' && state.currentTerm === before?.currentTerm;
    const beginsPreVote =
      event.input.type === 'electionTimeout' || (this.#signals !== null && asksForPreVotes(event));
    return {
      state,
      isInPreVote: isCandidateInOldTerm && (beginsPreVote || known?.isInPreVote === true),
      applied,
      committed: committedAfter(isRestored ? applied : known.committed, state),
      value: null,
    };
  }

  /** Updates all records with a step. Returns the error in its writes to disk, if there is one. */
  #remember(event: StepEvent, known: KnownServer): string | null {
    const { server, input, effects, state } = event;
    this.#servers.set(server, known);
    noteCommit(this.#pastCommitsOf(server), state);
    if (input.type === 'deliver') this.#noteVote(input.message);
    for (const effect of effects)
      if (effect.type === 'send') this.#noteAcknowledgement(effect.message);
    return this.#disks.write(event);
  }

  #noteVote(message: Message): void {
    if (message.type !== 'RequestVoteResponse' || !message.voteGranted) return;
    const { term, from, to } = message;
    const known = this.#votes.get(to);
    if (known === undefined || known.term < term)
      this.#votes.set(to, { term, from: new Set([from]) });
    else if (known.term === term) known.from.add(from);
  }

  /**
   * The server before a step, as a TLA+ value. A candidate's `votesGranted` is computed from the responses that it has
   * received, because the code may store its votes in another field.
   *
   * @param next - The server after the step.
   */
  #serverBefore(
    { state, committed, value }: KnownServer,
    next: KnownServer,
    identity: ServerIdentity,
  ): Func {
    const applied = entriesValue(committed, this.#run);
    const server = changed(
      value ?? this.#values.state(state, applied, identity),
      'applied',
      applied,
    );
    if (state.role !== 'candidate' || next.isInPreVote) return server;
    const { id } = identity;
    const votes = this.#votes.get(id);
    const others = votes?.term === state.currentTerm ? [...votes.from] : [];
    return changed(
      server,
      'votesGranted',
      serversValue(state.votedFor === id ? [id, ...others] : others),
    );
  }

  /** The messages of a step that no earlier step has sent. */
  #newMessages({ effects }: StepEvent): readonly Value[] {
    return effects.flatMap((effect) => {
      if (effect.type !== 'send' || effect.message.type === 'Custom') return [];
      const { type, from, to, term } = effect.message;
      // Move the similar messages from `#skipped` to `#sentBefore`.
      this.#skipped = this.#skipped.filter((other) => {
        const isAlike =
          other.term === term && other.type === type && other.from === from && other.to === to;
        if (isAlike) this.#sentBefore.add(this.#values.message(other));
        return !isAlike;
      });
      const value = this.#values.message(effect.message);
      return this.#sentBefore.has(value) ? [] : [value];
    });
  }

  /** Records the matchIndex of a successful response to a leader. Ignores any other message. */
  #noteAcknowledgement(message: Message): void {
    if (message.type !== 'AppendEntriesResponse' && message.type !== 'InstallSnapshotResponse')
      return;
    const { from, to, term, matchIndex } = message;
    if (message.type === 'AppendEntriesResponse' && !message.success) return;
    const known = this.#acknowledged.get(to);
    if (known !== undefined && known.term > term) return;
    const ofTerm = known?.term === term ? known : { term, indexes: new Map() };
    ofTerm.indexes.set(from, Math.max(ofTerm.indexes.get(from) ?? 0, matchIndex));
    this.#acknowledged.set(to, ofTerm);
  }

  #acknowledgedTo({ server, state }: StepEvent): Func {
    const known = this.#acknowledged.get(server);
    const indexes = known?.term === state.currentTerm ? known.indexes : null;
    return indexesValue(this.#all, (other) => indexes?.get(other) ?? 0);
  }

  /**
   * The commitIndex to which a server may return after a restart: the highest one that it ever had. If it has never
   * committed the entry at its present commitIndex, the result stays below that index.
   */
  #highestCommitIndex({ server, state }: StepEvent): number {
    const past = this.#pastCommitsOf(server);
    return wasCommitted(past, state) ? past.index : Math.min(past.index, state.commitIndex - 1);
  }

  #stepOf(event: StepEvent, next: KnownServer): RecordedStep {
    const identity = this.#identity(event.server);
    const known = event.before === null ? undefined : this.#servers.get(event.server);
    const applied = entriesValue(next.applied, this.#run);
    const after = this.#values.state(event.state, applied, identity);
    // A server that boots has no earlier state, so the query gets its new state as `before`, too.
    return {
      action: this.#signals === null ? actionOf(event) : extendedActionOf(event),
      identity,
      query: {
        me: modelValueOf(event.server),
        servers: serversValue(this.#all),
        before: known === undefined ? after : this.#serverBefore(known, next, identity),
        disk: this.#values.disk(this.#disks.of(event.server), identity),
        ...this.#values.input(event),
        after,
        sent: this.#newMessages(event),
        acknowledged: this.#acknowledgedTo(event),
        reached: this.#highestCommitIndex(event),
        ...(this.#signals && { signals: this.#signals.of(event) }),
      },
      applied,
      lastApplied: event.state.lastApplied,
      crashed: event.crashed,
    };
  }

  #identity(id: ServerId): ServerIdentity {
    const { initial } = this.#run;
    return { id, all: this.#all, firstServers: initial.includes(id) ? initial : [] };
  }
}

/** The servers of the run and all servers that it adds. */
function serversOf({ servers }: RunInfo, events: readonly TraceEvent[]): readonly ServerId[] {
  const inChanges = events.flatMap((event) => {
    return event.kind === 'step' && event.input.type === 'changeServers' ? event.input.servers : [];
  });
  return [...new Set([...servers, ...inChanges])];
}

/**
 * The entries that the server knows to be committed: those from before the step, and the newly committed ones in its
 * log.
 */
function committedAfter(before: readonly LogEntry[], after: ServerState): readonly LogEntry[] {
  const { commitIndex, log } = after;
  if (before.length === commitIndex) return before;
  const base = snapshotIndex(after);
  // If the known entries end inside the snapshot, the log does not continue them.
  const more = before.length < base ? [] : log.slice(before.length - base, commitIndex - base);
  return Object.freeze([...before.slice(0, commitIndex), ...more]);
}
