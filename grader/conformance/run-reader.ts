/** Reads a recorded run and turns each step into a query for the specification. */
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import { modelValueOf } from '../tla/values/table.ts';
import type { Func, Value } from '../tla/values/value.ts';
import type { RunInfo, StepEvent, TraceEvent } from '../trace/event.ts';
import { Disks } from './disk.ts';
import { serversValue } from './messages.ts';
import { actionOf, changed, RecordedValues } from './recorded-values.ts';
import { indexesValue, type ServerIdentity } from './server.ts';
import type { RecordedStep } from './step-match.ts';
import { field, items, numberOf, sequence } from './values.ts';

export interface RecordedRun {
  readonly run: RunInfo;
  readonly events: readonly TraceEvent[];
}

export interface ReadStep {
  readonly step: RecordedStep;
  /** A persistence error in the middle of the step, in one sentence. */
  readonly disk: string | null;
}

/** A server between two of its steps. */
interface KnownServer {
  /** In the form of the specification, where every committed entry is applied. */
  readonly server: Func;
  /** The entries that the state machine has received. */
  readonly applied: Func;
}

/** The votes that a server got in one term. */
interface Votes {
  readonly term: number;
  readonly from: Set<ServerId>;
}

interface Acknowledged {
  readonly term: number;
  readonly indexes: Map<ServerId, number>;
}

const NOTHING = sequence([]);

/** Reads the events of one run in order. */
export class RunReader {
  readonly #run: RunInfo;
  readonly #all: readonly ServerId[];
  readonly #values = new RecordedValues();
  readonly #servers = new Map<ServerId, KnownServer>();
  readonly #messages = new Set<Value>();
  /** The acknowledgements that were sent to each server. Only the latest term is kept. */
  readonly #acknowledged = new Map<ServerId, Acknowledged>();
  /** The votes that each server received. Only the latest term is kept. */
  readonly #votes = new Map<ServerId, Votes>();
  readonly #disks: Disks;

  constructor({ run, events }: RecordedRun) {
    this.#run = run;
    this.#all = serversOf(run, events);
    this.#disks = new Disks(run);
  }

  /** Returns `null` if the event is not a step. */
  read(event: TraceEvent): ReadStep | null {
    if (event.kind === 'puppet') {
      this.#messages.add(this.#values.message(event.message));
      this.#note(event.message);
    }
    if (event.kind !== 'step') return null;
    const step = this.#stepOf(event);
    const { applied, query } = step;
    const { before, after, sent } = query;
    const restored = event.effects.some(({ type }) => type === 'restore');
    const known = restored || event.before === null ? applied : field(before, 'applied');
    const server = changed(after, 'applied', committed(known, after));
    this.#servers.set(event.server, { server: this.#withVotes(server, event), applied });
    for (const message of sent) this.#messages.add(message);
    for (const effect of event.effects) if (effect.type === 'send') this.#note(effect.message);
    return { step, disk: this.#disks.write(event) };
  }

  /** Rebuilds a candidate's `votesGranted` from the responses, because the code may store votes in another field. */
  #withVotes(server: Func, { server: id, input, state }: StepEvent): Func {
    const message = input.type === 'deliver' ? input.message : null;
    if (message?.type === 'RequestVoteResponse' && message.voteGranted) {
      const { term, from } = message;
      const known = this.#votes.get(id);
      if (known === undefined || known.term < term)
        this.#votes.set(id, { term, from: new Set([from]) });
      else if (known.term === term) known.from.add(from);
    }
    if (state.role !== 'candidate') return server;
    const votes = this.#votes.get(id);
    const others = votes?.term === state.currentTerm ? [...votes.from] : [];
    return changed(
      server,
      'votesGranted',
      serversValue(state.votedFor === id ? [id, ...others] : others),
    );
  }

  #note(message: Message): void {
    if (message.type !== 'AppendEntriesResponse' && message.type !== 'InstallSnapshotResponse')
      return;
    const { from, to, term, matchIndex } = message;
    if (message.type === 'AppendEntriesResponse' && !message.success) return;
    const known = this.#acknowledged.get(to);
    const now = known !== undefined && known.term >= term ? known : { term, indexes: new Map() };
    if (now.term > term) return;
    now.indexes.set(from, Math.max(now.indexes.get(from) ?? 0, matchIndex));
    this.#acknowledged.set(to, now);
  }

  #acknowledgedTo({ server, state }: StepEvent): Func {
    const known = this.#acknowledged.get(server);
    const indexes = known?.term === state.currentTerm ? known.indexes : null;
    return indexesValue(this.#all, (other) => indexes?.get(other) ?? 0);
  }

  #stepOf(event: StepEvent): RecordedStep {
    const identity = this.#identity(event.server);
    const known = event.input.type === 'restart' ? null : this.#servers.get(event.server);
    const applied = this.#values.applied(known?.applied ?? NOTHING, event);
    const after = this.#values.state(event.state, applied, identity);
    const sent = event.effects
      .flatMap((effect) => {
        const isSent = effect.type === 'send' && effect.message.type !== 'Custom';
        return isSent ? [this.#values.message(effect.message)] : [];
      })
      .filter((message) => !this.#messages.has(message));
    return {
      action: actionOf(event),
      identity,
      query: {
        me: modelValueOf(event.server),
        servers: serversValue(this.#all),
        before: known?.server ?? after,
        disk: this.#values.disk(this.#disks.of(event.server), identity),
        ...this.#values.input(event),
        after,
        sent,
        acknowledged: this.#acknowledgedTo(event),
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
  const named = events.flatMap((event) => {
    return event.kind === 'step' && event.input.type === 'changeServers' ? event.input.servers : [];
  });
  return [...new Set([...servers, ...named])];
}

/**
 * The entries that the server knows to be committed: those from before the step, and the newly committed ones in its
 * log.
 */
function committed(before: Value, after: Func): Value {
  const all = items(before);
  const commitIndex = numberOf(field(after, 'commitIndex'));
  if (all.length === commitIndex) return before;
  const base = numberOf(field(field(after, 'snapshot'), 'lastIncludedIndex'));
  const more = items(field(after, 'log')).slice(Math.max(0, all.length - base), commitIndex - base);
  return sequence([...all.slice(0, commitIndex), ...(all.length < base ? [] : more)]);
}
