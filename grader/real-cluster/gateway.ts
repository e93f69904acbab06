/**
 * Handles the key-value requests that reach one server over HTTP. A follower redirects them to the leader, and a server
 * that knows no leader holds them until it does.
 *
 * The leader executes a request through a client: the service's own `Client` code, which runs in this process, and
 * talks to the service like any other client. A named write, with the headers `x-client` and `x-request`, goes to
 * `NamedClients` instead, which recognizes repeated requests.
 */
import type { Operation, RaftStatus } from '../../skeleton/contract/service.ts';
import type { KeyRequest, Reply, RequestName } from './api.ts';
import type { RealClient } from './real-clients.ts';

/** The parts of a server that a gateway needs. */
export interface GatewayServer {
  /** True if reads never enter the log. A read that times out is then certain not to be executed later. */
  readonly readsSkipLog: boolean;
  status(): RaftStatus;
  /** Starts a client in this process. */
  open(): RealClient;
  /** Passes a request on to `NamedClients`. */
  askNamed(name: RequestName, operation: Operation): Promise<Reply>;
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
  /** The requests that wait until a leader is known. */
  readonly #waiting = new Set<() => void>();
  /** Clients are reused, because each new one needs a session. The most recently used one comes last. */
  readonly #idle: IdleClient[] = [];

  constructor(server: GatewayServer) {
    this.#server = server;
  }

  /** Answers a request, at the latest after {@link ANSWER_MAX_MS}. */
  ask(request: KeyRequest): Promise<Reply> {
    return new Promise((resolve) => {
      // Cleans up after a timeout, and returns the reply for it. `begin` replaces it once the request is being
      // executed.
      let giveUp = (): Reply => {
        this.#waiting.delete(begin);
        return NOT_DONE;
      };
      const timer = setTimeout(() => resolve(giveUp()), ANSWER_MAX_MS);
      const answer = (reply: Reply): void => {
        clearTimeout(timer);
        resolve(reply);
      };
      const begin = (): void => {
        const { role, leaderId } = this.#server.status();
        if (role === 'leader') giveUp = this.#execute(request, answer);
        else if (leaderId === null) this.#waiting.add(begin);
        else answer({ status: 307, leader: leaderId });
      };
      begin();
    });
  }

  /** Tries the waiting requests again, as a leader may now be known. Must be called after each step of the Raft. */
  wake(): void {
    if (this.#waiting.size === 0) return;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const begin of waiting) begin();
  }

  /**
   * Starts a request on the leader, and calls `answer` with its reply. Returns the function to call after a timeout,
   * which abandons the request, and returns the reply to send instead.
   */
  #execute({ operation, name }: KeyRequest, answer: (reply: Reply) => void): () => Reply {
    // Repeating a read does no harm, so even a named read uses an ordinary client.
    const isRead = operation.type === 'get';
    const failure = isRead && this.#server.readsSkipLog ? NOT_DONE : UNKNOWN;
    if (name !== null && !isRead) {
      void this.#server.askNamed(name, operation).then(answer);
      return () => failure;
    }
    const client = this.#takeClient();
    void client.call(operation).then((output) => {
      // There is no output if the client has given up, or was closed.
      if (output === undefined) {
        client.close();
        answer(failure);
        return;
      }
      this.#idle.push({ client, since: performance.now(), commitIndex: this.#commitIndex });
      answer({ status: 200, body: output });
    });
    return () => {
      client.close();
      return failure;
    };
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
