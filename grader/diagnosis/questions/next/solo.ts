/**
 * One server of the student's among puppets, for which a script speaks. The script brings the server into a state with
 * inputs that a real cluster could produce. So the state also has the right values in the student's own fields.
 */
import type {
  AppendEntriesRequest,
  Custom,
  LogEntry,
  Message,
  ServerId,
  ServerState,
  Snapshot,
} from '../../../../skeleton/contract/index.ts';
import type { Judged } from '../../../run/search/player.ts';
import type { Stream } from '../../../sim/random.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { lastIndex, snapshotIndex } from '../../../trace/log.ts';
import { need, ScriptedRun, serverNames } from '../scripted-run.ts';

/** A message without its receiver. */
type Incoming<Kind = Message> = Kind extends unknown ? Omit<Kind, 'to'> : never;

/** The terms of the entries of a log, from index 1 on. */
export type LogTerms = readonly number[];

/** A request of a leader with this log. It has the entries after `prevLogIndex`, up to `end`. */
export interface AppendOrder {
  readonly from: ServerId;
  readonly term: number;
  readonly log: LogTerms;
  /** 0 by default. */
  readonly prevLogIndex?: number;
  /** The end of the log by default. */
  readonly end?: number;
  /** 0 by default. */
  readonly leaderCommit?: number;
}

export class Solo {
  readonly run: ScriptedRun;
  readonly id: ServerId;
  readonly servers: readonly ServerId[];
  /** The puppets. A cluster of three has only the first two. */
  readonly peers: readonly [ServerId, ServerId, ...ServerId[]];
  /** Called before each input of the server. */
  readonly #beforeInput: () => void;
  readonly #judged: Judged;

  constructor(judged: Judged, size: number, random: Stream, beforeInput = (): void => {}) {
    this.servers = serverNames(size);
    const [id = '', first = '', second = '', ...others] = random.shuffle(this.servers);
    this.id = id;
    this.peers = [first, second, ...others];
    this.run = new ScriptedRun(judged, this.servers, this.peers);
    this.#beforeInput = beforeInput;
    this.#judged = judged;
  }

  get step(): StepEvent {
    return this.run.stepOf(this.id);
  }

  get state(): ServerState {
    return this.step.state;
  }

  hear(message: Incoming): void {
    const sent = this.run.say({ ...message, to: this.id });
    this.#beforeInput();
    this.run.deliver(sent);
  }

  undergo(does: 'electionTimeout' | 'heartbeatTimeout' | 'restart'): void {
    this.#beforeInput();
    this.run.take({ does, server: this.id });
  }

  /** Gives the server a client's command. */
  propose(): void {
    const { currentTerm } = this.state;
    const command = commandAt(lastIndex(this.state) + 1, currentTerm);
    this.#beforeInput();
    this.run.take({ does: 'clientRequest', server: this.id, command });
  }

  takeSnapshot(index: number): void {
    const behind = this.state.lastApplied - index;
    this.#beforeInput();
    this.run.take({ does: 'takeSnapshot', server: this.id, behind });
  }

  hearAppend(order: AppendOrder): void {
    this.hear(requestOf(order));
  }

  /** A leader with this log sends its snapshot up to an index. */
  hearSnapshot({ from, term, log }: AppendOrder, index: number): void {
    const lastIncludedTerm = log[index - 1] ?? 0;
    const snapshot: Snapshot = {
      lastIncludedIndex: index,
      lastIncludedTerm,
      servers: this.servers,
      data: commandAt(index, lastIncludedTerm),
    };
    this.hear({ type: 'InstallSnapshotRequest', from, term, snapshot });
  }

  /** A candidate with this log asks for the server's vote. */
  hearCandidate({ from, term, log }: AppendOrder): void {
    const [lastLogIndex, lastLogTerm] = [log.length, log.at(-1) ?? 0];
    this.hear({ type: 'RequestVoteRequest', from, term, lastLogIndex, lastLogTerm });
    // Some Rafts ignore a candidate while they have a leader. That is not what any question is about.
    need(this.state.currentTerm >= term);
  }

  hearVote(from: ServerId, term: number, voteGranted = true): void {
    this.hear({ type: 'RequestVoteResponse', from, term, voteGranted });
  }

  hearAcknowledgement(from: ServerId, matchIndex: number): void {
    const term = this.state.currentTerm;
    this.hear({ type: 'AppendEntriesResponse', from, term, success: true, matchIndex });
  }

  /** Makes the server a follower with the leader's whole log. */
  follow(order: AppendOrder): void {
    this.hearAppend(order);
    const { currentTerm, commitIndex } = this.state;
    need(currentTerm === order.term && lastIndex(this.state) === order.log.length);
    need(commitIndex === (order.leaderCommit ?? 0));
  }

  /** Makes the server a candidate in a newer term. */
  campaign(): void {
    const { currentTerm } = this.state;
    this.undergo('electionTimeout');
    // A Raft with a pre-vote first sends messages of its own.
    for (const { message } of this.run.player.sent) {
      const isWaiting = message.type === 'Custom' && this.state.currentTerm === currentTerm;
      if (isWaiting) for (const reply of this.#repliesTo(message)) this.hear(reply);
    }
    need(this.state.role === 'candidate' && this.state.currentTerm > currentTerm);
  }

  /** Makes the server the leader of a newer term. */
  lead(): void {
    this.campaign();
    const voters = this.peers.slice(0, this.peers.length / 2);
    for (const voter of voters) this.hearVote(voter, this.state.currentTerm);
    need(this.state.role === 'leader');
  }

  /** Makes the server replace its log up to an index by a snapshot. */
  compact(index: number): void {
    this.takeSnapshot(index);
    need(snapshotIndex(this.state) === index);
  }

  /** Only the student's code knows how to answer its own messages. So a newly started server answers for the puppet. */
  #repliesTo(message: Custom): readonly Message[] {
    const { from, to } = message;
    const standIn = new ScriptedRun({ ...this.#judged, properties: [] }, this.servers, [from]);
    const replies = standIn.deliver(standIn.say(message)).map((sent) => sent.message);
    // The stand-in has not lived through the earlier terms.
    const term = this.state.currentTerm;
    return replies
      .filter((reply) => reply.from === to && reply.to === from)
      .map((reply) => ({ ...reply, term: Math.max(reply.term, term) }));
  }
}

/** `count` entries of one term. */
export function entriesOfTerm(term: number, count: number): LogTerms {
  return Array.from({ length: count }, () => term);
}

function requestOf(order: AppendOrder): Incoming<AppendEntriesRequest> {
  const { from, term, log, prevLogIndex = 0, end = log.length, leaderCommit = 0 } = order;
  const all = log.map(
    (entryTerm, at): LogEntry => ({
      term: entryTerm,
      payload: { kind: 'command', command: commandAt(at + 1, entryTerm) },
    }),
  );
  const prevLogTerm = log[prevLogIndex - 1] ?? 0;
  const entries = all.slice(prevLogIndex, end);
  const type = 'AppendEntriesRequest';
  return { type, from, term, prevLogIndex, prevLogTerm, entries, leaderCommit };
}

/** The index and the term decide an entry's command, as Log Matching demands. */
function commandAt(index: number, term: number): string {
  return `x = ${term}${index}`;
}
