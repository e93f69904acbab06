/**
 * Handles the key-value requests that reach one server over HTTP. A follower redirects them to the leader, and a server
 * that knows no leader holds them until it does.
 *
 * The leader executes a request through a client: the service's own `Client` code, which runs in this process, and
 * talks to the service like any other client. A named write, with the headers `x-client` and `x-request`, goes to
 * `NamedClients` instead, which recognizes repeated requests. Each write first passes the `WriteQueue`, which keeps
 * the store within its limit.
 */
import type { Json } from '../../skeleton/contract/index.ts';
import type { Operation, Packet, RaftStatus } from '../../skeleton/contract/service.ts';
import type { KeyRequest, Reply } from './api.ts';
import type { NamedWrite } from './named-clients.ts';
import type { RealClient } from './real-clients.ts';
import type { StoreLimit } from './store-gauge.ts';
import { type WaitingWrite, WriteQueue } from './write-queue.ts';

/** The parts of a server that a gateway needs. */
export interface GatewayServer {
  /** True if reads never enter the log. A read that times out is then certain not to be executed later. */
  readonly readsSkipLog: boolean;
  readonly limit: StoreLimit;
  status(): RaftStatus;
  /** Starts a client in this process. */
  open(): RealClient;
  /** Passes a request on to `NamedClients`. */
  askNamed(write: NamedWrite): Promise<Reply>;
}

/** The request timeout, in milliseconds. An election takes only a fraction of this time. */
const ANSWER_MAX_MS = 5000;
/** The time after which the session of an unused client may have been evicted, in milliseconds. */
const IDLE_MAX_MS = 1000;

const NOT_DONE: Reply = {
  status: 503,
  body: 'Not done: this server knows no leader with a majority. Ask another one.',
};
const UNKNOWN: Reply = { status: 504, body: 'The outcome of the request is unknown.' };

/** A client without an open operation, and the moment of its last reply. */
interface IdleClient {
  readonly client: RealClient;
  readonly since: number;
  readonly commitIndex: number;
}

export class Gateway {
  readonly #server: GatewayServer;
  readonly #writes: WriteQueue;
  /** The requests that wait until a leader is known. */
  readonly #waiting = new Set<() => void>();
  /** Clients are reused, because each new one needs a session. The most recently used one comes last. */
  readonly #idle: IdleClient[] = [];
  /** The term in which each open write with a value has begun, by the id of its client. */
  readonly #writeTerms = new Map<string, number>();

  constructor(server: GatewayServer) {
    this.#server = server;
    this.#writes = new WriteQueue(server.limit, {
      currentTerm: () => server.status().currentTerm,
      call: (operation) => this.#call(operation, ANSWER_MAX_MS),
    });
  }

  /** Answers a request, at the latest after {@link ANSWER_MAX_MS}. */
  ask({ operation, name }: KeyRequest): Promise<Reply> {
    return new Promise((resolve) => {
      const deadline = performance.now() + ANSWER_MAX_MS;
      // Repeating a read does no harm, so even a named read uses an ordinary client.
      const named = name === null || operation.type === 'get' ? null : { name, operation };
      // An earlier attempt of a named write may still be executed, even if this one never starts.
      let failure = named === null ? NOT_DONE : UNKNOWN;

      const timer = setTimeout(() => answer(failure), ANSWER_MAX_MS);
      const answer = (reply: Reply): void => {
        clearTimeout(timer);
        this.#waiting.delete(begin);
        this.#writes.remove(write);
        resolve(reply);
      };
      /** Executes or refuses the request. Returns false if it may still be executed later. */
      const start = async (refusal: Reply | null): Promise<boolean> => {
        if (named !== null) {
          answer(await this.#server.askNamed({ ...named, refusal }));
          return true;
        }
        if (refusal !== null) {
          answer(refusal);
          return true;
        }
        if (operation.type !== 'get' || !this.#server.readsSkipLog) failure = UNKNOWN;
        const output = await this.#call(operation, deadline - performance.now());
        answer(output === undefined ? failure : { status: 200, body: output });
        return output !== undefined;
      };
      const write: WaitingWrite = { operation, start, retry: () => begin() };
      const begin = (): void => {
        const { role, leaderId } = this.#server.status();
        if (role === 'leader' && operation.type === 'get') void start(null);
        else if (role === 'leader') this.#writes.add(write);
        else if (leaderId === null) this.#waiting.add(begin);
        else answer({ status: 307, leader: leaderId });
      };
      begin();
    });
  }

  /** Tries the waiting requests again, as a leader may now be known. Must be called after each step of the Raft. */
  wake(): void {
    if (this.#server.status().role !== 'leader') this.#writes.handBack();
    if (this.#waiting.size === 0) return;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const begin of waiting) begin();
  }

  /** See {@link WriteQueue.inherit}. */
  inherit(bytes: number): void {
    this.#writes.inherit(bytes);
  }

  /** Decides whether the service gets a packet from the client of a gateway. `isOwn` is true for this gateway. */
  letsPass(packet: Packet, isOwn: boolean): boolean {
    const { currentTerm } = this.#server.status();
    const isOfThisTerm =
      isOwn && (this.#writeTerms.get(packet.from) ?? currentTerm) === currentTerm;
    return isOfThisTerm || this.#writes.letsPass(packet);
  }

  /** Executes an operation. Returns `undefined` if the client has given up, or the time has run out. */
  async #call(operation: Operation, timeoutMs: number): Promise<Json | undefined> {
    const client = this.#takeClient();
    const timer = setTimeout(() => client.close(), timeoutMs);
    if ('value' in operation) this.#writeTerms.set(client.id, this.#server.status().currentTerm);
    const output = await client.call(operation);
    this.#writeTerms.delete(client.id);
    clearTimeout(timer);
    if (output === undefined) client.close();
    else this.#idle.push({ client, since: performance.now(), commitIndex: this.#commitIndex });
    return output;
  }

  /** Returns the most recently used idle client, or a new one if the service may have evicted its session. */
  #takeClient(): RealClient {
    const idle = this.#idle.pop();
    if (idle === undefined) return this.#server.open();
    const { client, since, commitIndex } = idle;
    // A service evicts sessions only when it applies entries. So the session is safe if nothing was committed since.
    if (commitIndex === this.#commitIndex || performance.now() - since < IDLE_MAX_MS) return client;
    // The other idle clients are even older.
    for (const old of [idle, ...this.#idle.splice(0)]) old.client.close();
    return this.#server.open();
  }

  get #commitIndex(): number {
    return this.#server.status().commitIndex;
  }
}
