/**
 * The clients of the kit's store in one process. Each repeats its request until a server has answered it.
 *
 * The store keeps a session for each name, so the names are reused: a new caller takes that of a closed one, such as
 * `s1/3`. So the store never has more sessions than callers have been open at once. For that, a request must have a
 * higher number than all earlier ones of its name, also those of a killed process. The number is therefore the time on
 * the machine's monotonic clock.
 */
import { requestOf } from '../../labs/kv.ts';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Operation, Packet } from '../../skeleton/contract/service.ts';
import type { KitAnswer, KitRequest } from './kit-store.ts';
import { type ClientPool, type RealClient, withFirst } from './real-clients.ts';
import { RealTimer } from './real-timer.ts';
import { clock } from './recorder.ts';

export interface KitCallersOptions {
  /** The name of this process. */
  readonly home: string;
  readonly servers: readonly ServerId[];
  /** See {@link KitRequest}. */
  readonly run: number;
  send(packet: Packet): void;
}

/** The time that a server gets for its answer, and the pause after a refusal, in milliseconds. */
const PATIENCE_MS = 200;
const PAUSE_MS = 25;

export class KitCallers implements ClientPool {
  readonly #options: KitCallersOptions;
  readonly #open = new Map<string, KitCaller>();
  readonly #freeNames: string[] = [];
  #lastNumber = 0;

  constructor(options: KitCallersOptions) {
    this.#options = options;
  }

  open(first?: ServerId): RealClient {
    const { home, servers, run, send } = this.#options;
    const name = this.#freeNames.pop() ?? `${home}/${this.#open.size + 1}`;
    const caller = new KitCaller(name, {
      servers: withFirst(first, servers),
      requestFor: (operation) => ({ ...requestOf(name, this.#nextNumber(), operation), run }),
      send,
      onClose: () => {
        this.#open.delete(name);
        this.#freeNames.push(name);
      },
    });
    this.#open.set(name, caller);
    return caller;
  }

  deliver({ from, to, body }: Packet): void {
    this.#open.get(to)?.hear(from, body as KitAnswer);
  }

  close(): void {
    for (const caller of this.#open.values()) caller.close();
  }

  #nextNumber(): number {
    this.#lastNumber = Math.max(this.#lastNumber + 1, clock());
    return this.#lastNumber;
  }
}

interface KitCallerParts {
  readonly servers: readonly ServerId[];
  requestFor(operation: Operation): KitRequest;
  send(packet: Packet): void;
  onClose(): void;
}

class KitCaller implements RealClient {
  readonly id: string;
  readonly #parts: KitCallerParts;
  readonly #timer = new RealTimer(() => this.#attempt());
  #call: { readonly request: KitRequest; end(output: Json | undefined): void } | null = null;
  #isClosed = false;
  /** The server for the next attempt. Without one, the attempts go to all servers in turn. */
  #leaderId: ServerId | null = null;
  #guesses = 0;

  constructor(id: string, parts: KitCallerParts) {
    this.id = id;
    this.#parts = parts;
  }

  call(operation: Operation): Promise<Json | undefined> {
    if (this.#isClosed) return Promise.resolve(undefined);
    return new Promise((end) => {
      this.#call = { request: this.#parts.requestFor(operation), end };
      this.#attempt();
    });
  }

  hear(server: ServerId, answer: KitAnswer): void {
    if (answer.number !== this.#call?.request.number) return;
    this.#leaderId = 'leaderId' in answer ? answer.leaderId : server;
    if ('leaderId' in answer) this.#timer.set(PAUSE_MS);
    else this.#end(answer.output);
  }

  close(): void {
    if (!this.#isClosed) this.#parts.onClose();
    this.#isClosed = true;
    this.#end(undefined);
  }

  #attempt(): void {
    if (this.#call === null) return;
    const { servers, send } = this.#parts;
    const { request } = this.#call;
    const to = this.#leaderId ?? servers[this.#guesses++ % servers.length] ?? '';
    this.#leaderId = null;
    this.#timer.set(PATIENCE_MS);
    send({ from: request.client, to, body: request });
  }

  #end(output: Json | undefined): void {
    this.#timer.cancel();
    this.#call?.end(output);
    this.#call = null;
  }
}
