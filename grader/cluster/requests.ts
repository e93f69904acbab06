/**
 * The requests of clients on their way through the log.
 *
 * One entry carries a list of requests. Requests that arrive before this entry is applied are batched into the next
 * one. This lets many clients share one disk write, without any support from Raft.
 */
import type { Effect, Json, ServerId, ServerState } from '../../skeleton/contract/index.ts';
import type { KeyRequest } from './key-service.ts';

/** The answer to a request, with its HTTP status. */
export type Reply =
  | { readonly status: 200; readonly body: Json }
  /** Another server leads. */
  | { readonly status: 307; readonly leader: ServerId }
  /** The request was not executed, and never will be. */
  | { readonly status: 503; readonly body: string }
  /** The request may be executed now, later or never. */
  | { readonly status: 504; readonly body: string };

/** The part of a server that this module needs. */
export interface Proposer {
  readonly state: ServerState;
  propose(command: Json): readonly Effect[];
}

interface Waiting {
  readonly request: KeyRequest;
  isProposed: boolean;
  answer(reply: Reply): void;
}

/** The requests in one entry. */
interface Proposed {
  readonly term: number;
  readonly requests: readonly Waiting[];
}

/** The maximum number of requests in an entry. */
const LIST_MAX = 1000;
/** The request timeout, in milliseconds. An election takes only a fraction of this time. */
export const ANSWER_MAX_MS = 5000;

export class Requests {
  readonly #server: Proposer;
  #coming: Waiting[] = [];
  /** By the index of the entry. */
  readonly #proposed = new Map<number, Proposed>();
  /** The entry that was applied last, and the answers to its requests. */
  #last: Parameters<Requests['applied']> = [0, 0, []];
  #isPlanned = false;

  constructor(server: Proposer) {
    this.#server = server;
  }

  /** Proposes a request as soon as possible. */
  ask(request: KeyRequest): Promise<Reply> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.#giveUp(waiting), ANSWER_MAX_MS);
      const waiting: Waiting = {
        request,
        isProposed: false,
        answer(reply) {
          clearTimeout(timer);
          resolve(reply);
        },
      };
      this.#coming.push(waiting);
      this.plan();
    });
  }

  /** Must be called after each step of the server. */
  plan(): void {
    if (this.#isPlanned || !this.#canPropose()) return;
    this.#isPlanned = true;
    setImmediate(() => {
      this.#isPlanned = false;
      if (this.#canPropose()) this.#propose();
    });
  }

  /** The state machine has applied an entry. */
  applied(index: number, term: number, answers: readonly Json[]): void {
    this.#last = [index, term, answers];
    const proposed = this.#proposed.get(index);
    this.#proposed.delete(index);
    proposed?.requests.forEach(({ answer }, place) => {
      if (term === proposed.term) answer({ status: 200, body: answers[place] ?? null });
      else answer({ status: 503, body: 'Not done: a new leader replaced the entry. Ask again.' });
    });
  }

  /** A snapshot has replaced all entries up to an index. It does not say which requests were in them. */
  restored(index: number): void {
    for (const at of this.#proposed.keys()) if (at <= index) this.#proposed.delete(at);
  }

  /** A leader waits until its previous entry is applied. Other servers wait until they know a leader to redirect to. */
  #canPropose(): boolean {
    if (this.#coming.length === 0) return false;
    const { role, leaderId, currentTerm } = this.#server.state;
    if (role !== 'leader') return leaderId !== null;
    return [...this.#proposed.values()].every(({ term }) => term !== currentTerm);
  }

  #propose(): void {
    const requests = this.#coming.splice(0, LIST_MAX);
    const effects = this.#server.propose(requests.map(({ request }) => request));
    const result = effects.find(({ type }) => type === 'accepted' || type === 'rejected');
    if (result?.type === 'accepted') {
      for (const waiting of requests) waiting.isProposed = true;
      this.#proposed.set(result.index, { term: result.term, requests });
      // In a single-server cluster, the entry was already applied in the same step.
      if (this.#last[0] === result.index) this.applied(...this.#last);
      return;
    }
    const leader = result?.type === 'rejected' ? result.leaderId : null;
    for (const { answer } of requests) {
      if (leader === null)
        answer({ status: 503, body: 'Not done: no leader is known. Ask again.' });
      else answer({ status: 307, leader });
    }
  }

  #giveUp(waiting: Waiting): void {
    this.#coming = this.#coming.filter((other) => other !== waiting);
    if (waiting.isProposed) {
      waiting.answer({ status: 504, body: 'The outcome of the request is unknown.' });
    } else {
      waiting.answer({
        status: 503,
        body: 'Not done: this server knows no leader with a majority. Ask another one.',
      });
    }
  }
}
