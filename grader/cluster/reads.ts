/**
 * Reads without an entry in the log: ReadIndex (dissertation §6.4).
 *
 * A leader could answer from its memory, but another server may have replaced it without its knowledge. So it notes its
 * `commitIndex` and sends heartbeats. If a majority replies in the same term, the server was still the leader when the
 * read arrived, so that index covers everything committed before the read. One round of heartbeats serves all pending
 * reads.
 *
 * This works with every Raft: the round numbers travel outside the Raft messages.
 */
import type { Message, ServerId, ServerState } from '../../skeleton/contract/index.ts';
import { termAt } from '../trace/log.ts';
import type { KeyRequest } from './key-service.ts';
import { ANSWER_MAX_MS, type Reply } from './requests.ts';

/**
 * The way in which a leader answers reads.
 *
 * - `log`: like writes, through a log entry.
 * - `majority`: from its memory, after a majority has confirmed that it still leads.
 * - `memory`: from its memory, immediately. This is wrong, and shows why the other modes ask a majority.
 */
export type ReadMode = 'log' | 'majority' | 'memory';

/** The parts of a server that this module needs. */
export interface ReadingServer {
  readonly state: ServerState;
  /** All servers of the cluster. */
  readonly servers: readonly ServerId[];
  readonly id: ServerId;
  sendHeartbeats(): void;
  /** Reads from the state machine. */
  read(request: KeyRequest): Reply;
  /** Sends a request through the log. */
  ask(request: KeyRequest): Promise<Reply>;
}

interface WaitingRead {
  readonly request: KeyRequest;
  readonly term: number;
  /** The `commitIndex` at the time of the read. */
  readonly index: number;
  /** The first round of heartbeats after the read. */
  readonly round: number;
  answer(reply: Reply | Promise<Reply>): void;
}

export class Reads {
  readonly #server: ReadingServer;
  /** The number of rounds so far. */
  #round = 0;
  #isPlanned = false;
  #waiting: readonly WaitingRead[] = [];
  /** The last round to which each server has replied. */
  readonly #replied = new Map<ServerId, number>();
  /** The message that the server is currently handling. */
  #handled: { readonly from: ServerId; readonly round: number } | null = null;

  constructor(server: ReadingServer) {
    this.#server = server;
  }

  async read(request: KeyRequest, mode: ReadMode): Promise<Reply> {
    const { role, currentTerm: term, commitIndex: index } = this.#server.state;
    // A new leader does not know what is committed until it has committed an entry of its own term.
    const knowsCommitted = role === 'leader' && termAt(this.#server.state, index) === term;
    if (mode === 'log' || !knowsCommitted) return this.#server.ask(request);
    if (mode === 'memory') return this.#server.read(request);
    return new Promise((resolve) => {
      const answer: WaitingRead['answer'] = (reply) => {
        clearTimeout(timer);
        resolve(reply);
      };
      const waiting = { request, term, index, round: this.#round + 1, answer };
      const timer = setTimeout(() => {
        this.#waiting = this.#waiting.filter((other) => other !== waiting);
        resolve({ status: 503, body: 'Not done: the leader cannot reach a majority. Ask again.' });
      }, ANSWER_MAX_MS);
      this.#waiting = [...this.#waiting, waiting];
      this.#planRound();
    });
  }

  /** Returns the round number to send with a message: the current round or, for a response, its request's round. */
  roundOf(message: Message): number {
    if (!isResponse(message)) return this.#round;
    return this.#handled?.from === message.to ? this.#handled.round : 0;
  }

  /** Must be called for each message that arrives. `handle` gives it to the server. */
  deliver(message: Message, round: number, handle: () => void): void {
    const { from, term } = message;
    this.#handled = { from, round };
    handle();
    this.#handled = null;
    if (!isResponse(message) || term !== this.#server.state.currentTerm) return;
    this.#replied.set(from, Math.max(round, this.#replied.get(from) ?? 0));
    this.answer();
  }

  /** Answers all reads that can be answered. Must be called after each step of the server. */
  answer(): void {
    if (this.#waiting.length === 0) return;
    const { role, currentTerm, lastApplied } = this.#server.state;
    const confirmed = this.#confirmedRound();
    this.#waiting = this.#waiting.filter(({ request, term, index, round, answer }) => {
      if (role !== 'leader' || currentTerm !== term) answer(this.#server.ask(request));
      else if (round > confirmed || index > lastApplied) return true;
      else answer(this.#server.read(request));
      return false;
    });
  }

  /** The last round to which a majority has replied, this server included. */
  #confirmedRound(): number {
    const { servers, id } = this.#server;
    const rounds = servers.map((one) => (one === id ? this.#round : (this.#replied.get(one) ?? 0)));
    return rounds.sort((one, other) => other - one)[Math.floor(servers.length / 2)] ?? 0;
  }

  #planRound(): void {
    if (this.#isPlanned) return;
    this.#isPlanned = true;
    setImmediate(() => {
      this.#isPlanned = false;
      this.#round += 1;
      if (this.#server.state.role === 'leader') this.#server.sendHeartbeats();
      this.answer();
    });
  }
}

function isResponse({ type }: Message): boolean {
  return type.endsWith('Response');
}
