/** Writes short traces by hand, for the tests of the checkers. */
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  Effect,
  InstallSnapshotRequest,
  InstallSnapshotResponse,
  Json,
  LogEntry,
  Message,
  PersistentState,
  RequestVoteRequest,
  RequestVoteResponse,
  ServerId,
  ServerState,
  Snapshot,
} from '../../skeleton/contract/index.ts';
import type { Input, RunInfo, TraceEvent } from '../trace/event.ts';
import { entry, firstDifference, freshState } from '../trace/events.test-helper.ts';
import { judge, type Violation } from './judge.ts';
import type { Property } from './property.ts';

type Change = Partial<ServerState>;

/** A trace under construction. All servers except puppets have booted. */
export class TraceBuilder {
  readonly run: RunInfo;
  readonly events: TraceEvent[] = [];
  readonly #states = new Map<ServerId, ServerState | null>();

  constructor(
    servers: readonly ServerId[] = ['n1', 'n2', 'n3'],
    puppets: readonly ServerId[] = [],
  ) {
    this.run = { scenario: 'test', seed: 1, attempt: 1, servers, puppets, initial: servers };
    for (const server of servers) if (!puppets.includes(server)) this.boot(server);
  }

  /** A server takes an input. `change` has the new fields of its state. */
  step(server: ServerId, input: Input, change: Change = {}, effects: readonly Effect[] = []): this {
    return this.#step(server, input, change, effects, false);
  }

  /** Like {@link step}, but the machine crashes after these effects. */
  dies(server: ServerId, input: Input, change: Change = {}, effects: readonly Effect[] = []): this {
    return this.#step(server, input, change, effects, true);
  }

  /** A message reaches its receiver. */
  deliver(message: Message, change: Change = {}, effects: readonly Effect[] = []): this {
    return this.step(message.to, { type: 'deliver', message }, change, effects);
  }

  /** The election timer of a server fires. */
  timeout(server: ServerId, change: Change = {}, effects: readonly Effect[] = []): this {
    return this.step(server, { type: 'electionTimeout' }, change, effects);
  }

  propose(server: ServerId, command: Json, change: Change, effects: readonly Effect[] = []): this {
    return this.step(server, { type: 'clientRequest', command }, change, effects);
  }

  /** Boots or restarts a server with this state. */
  boot(server: ServerId, change: Change = {}, effects: readonly Effect[] = []): this {
    this.#states.set(server, null);
    return this.step(server, { type: 'restart' }, change, effects);
  }

  crash(server: ServerId): this {
    this.#states.set(server, null);
    this.events.push({ kind: 'crash', ...this.#head(), server });
    return this;
  }

  /** A puppet sends a message. */
  says(message: Message): this {
    const head = this.#head();
    this.events.push({ kind: 'puppet', ...head, server: message.from, direction: 'says', message });
    return this;
  }

  /** The violation that one property finds in the trace, or `null`. */
  verdict(property: Property): string | null {
    return this.#violation(property)?.text ?? null;
  }

  /** The number of the earlier event that the violation contradicts. */
  since(property: Property): number | null {
    return this.#violation(property)?.since ?? null;
  }

  /** The first violation that a list of properties finds, as `id: text`. */
  verdictOf(properties: readonly Property[]): string | null {
    const violation = judge(this.run, this.events, properties);
    return violation === null ? null : `${violation.property.id}: ${violation.text}`;
  }

  /** Returns the violation, and checks that the result is the same without the `needs` filter. */
  #violation(property: Property): Violation | null {
    const { needs: _, ...seeingAll } = property;
    const violation = judge(this.run, this.events, [property]);
    if (violation?.text !== judge(this.run, this.events, [seeingAll])?.text)
      throw new Error(`${property.id} lacks a bit in \`needs\``);
    return violation;
  }

  #head(): { n: number; at: number } {
    return { n: this.events.length + 1, at: this.events.length };
  }

  #step(
    server: ServerId,
    input: Input,
    change: Change,
    effects: readonly Effect[],
    crashed: boolean,
  ): this {
    const before = this.#states.get(server) ?? null;
    const state = { ...(before ?? freshState), ...change };
    const changedFrom = firstDifference(before ?? freshState, state);
    const head = this.#head();
    this.events.push({
      kind: 'step',
      ...head,
      server,
      input,
      before,
      state,
      effects,
      changedFrom,
      crashed,
    });
    this.#states.set(server, crashed ? null : state);
    return this;
  }
}

/** A log with these terms. The command at index i is `c<i>.<term>`. */
export function log(...terms: number[]): LogEntry[] {
  return terms.map((term, at) => entry(term, `c${at + 1}.${term}`));
}

export function config(term: number, servers: readonly ServerId[]): LogEntry {
  return { term, payload: { kind: 'config', servers } };
}

export function noop(term: number): LogEntry {
  return { term, payload: { kind: 'noop' } };
}

/** The state of a leader. */
export function leading(currentTerm: number, self: ServerId, change: Change = {}): Change {
  return { role: 'leader', currentTerm, votedFor: self, leaderId: self, ...change };
}

export function send(message: Message): Effect {
  return { type: 'send', message };
}

export function persist(state: Partial<PersistentState>): Effect {
  const { currentTerm, votedFor, log, snapshot } = { ...freshState, ...state };
  return { type: 'persist', state: { currentTerm, votedFor, log, snapshot } };
}

export function apply(index: number, entry: LogEntry): Effect {
  return { type: 'apply', index, entry };
}

/** The sender, receiver and term of a message: `n1>n2@3`. */
type Head = `${string}>${string}@${number}`;

function head(text: Head): { from: ServerId; to: ServerId; term: number } {
  const [from = '', to = '', term = ''] = text.split(/[>@]/);
  return { from, to, term: Number(term) };
}

export function askVote(of: Head, lastLogIndex = 0, lastLogTerm = 0): RequestVoteRequest {
  return { type: 'RequestVoteRequest', ...head(of), lastLogIndex, lastLogTerm };
}

export function vote(of: Head, voteGranted = true): RequestVoteResponse {
  return { type: 'RequestVoteResponse', ...head(of), voteGranted };
}

/** An AppendEntriesRequest; by default a heartbeat at the start of the log. */
export function append(
  of: Head,
  content: Partial<AppendEntriesRequest> = {},
): AppendEntriesRequest {
  const empty = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { type: 'AppendEntriesRequest', ...head(of), ...empty, ...content };
}

export function appended(of: Head, matchIndex: number): AppendEntriesResponse {
  return { type: 'AppendEntriesResponse', ...head(of), success: true, matchIndex };
}

export function refused(of: Head): AppendEntriesResponse {
  return { type: 'AppendEntriesResponse', ...head(of), success: false, matchIndex: 0 };
}

export function install(of: Head, content: Snapshot): InstallSnapshotRequest {
  return { type: 'InstallSnapshotRequest', ...head(of), snapshot: content };
}

export function installed(of: Head, matchIndex: number): InstallSnapshotResponse {
  return { type: 'InstallSnapshotResponse', ...head(of), matchIndex };
}
