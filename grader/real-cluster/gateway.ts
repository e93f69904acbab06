/** Turns the HTTP requests that reach one server into calls of clients. */
import type { Operation, RaftStatus } from '../../skeleton/contract/service.ts';
import type { KeyRequest, Reply, RequestName } from './api.ts';
import type { RealClient } from './real-clients.ts';

/** The parts of a server that a gateway needs. */
export interface GatewayServer {
  /** True if a read is known to get no entry, so that nothing remains of it after a timeout. */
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

  ask(request: KeyRequest): Promise<Reply> {
    return new Promise((resolve) => {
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

  /** Must be called after each step of the server's Raft. */
  wake(): void {
    if (this.#waiting.size === 0) return;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const begin of waiting) begin();
  }

  /** Returns a function that stops waiting for the answer. */
  #execute({ operation, name }: KeyRequest, answer: (reply: Reply) => void): () => Reply {
    // A read changes nothing, so it needs no name.
    const isRead = operation.type === 'get';
    const failure = isRead && this.#server.readsSkipLog ? NOT_DONE : UNKNOWN;
    if (name !== null && !isRead) {
      void this.#server.askNamed(name, operation).then(answer);
      return () => failure;
    }
    const client = this.#takeClient();
    void client.call(operation).then((output) => {
      if (output === undefined) client.close();
      else this.#idle.push({ client, since: performance.now(), commitIndex: this.#commitIndex });
      answer(output === undefined ? failure : { status: 200, body: output });
    });
    return () => {
      client.close();
      return failure;
    };
  }

  #takeClient(): RealClient {
    const idle = this.#idle.pop();
    if (idle === undefined) return this.#server.open();
    const { client, since, commitIndex } = idle;
    // Only the log evicts sessions.
    if (commitIndex === this.#commitIndex || performance.now() - since < IDLE_MAX_MS) return client;
    for (const old of [idle, ...this.#idle.splice(0)]) old.client.close();
    return this.#server.open();
  }

  get #commitIndex(): number {
    return this.#server.status().commitIndex;
  }
}
