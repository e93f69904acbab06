/**
 * Executes a write at most once, even if an HTTP caller repeats it. Such a caller names itself in the header
 * `x-client`, and numbers its requests in `x-request`.
 *
 * Each service has its own way to recognize repeats, which only its `Client` code knows. So each name gets such a
 * client. It lives in the parent process, which started the servers, and survives their crashes. A repeated request
 * waits for the call that the first one began, whichever server it came to.
 *
 * The number of clients is limited, but the number of each name's last request is never forgotten. Otherwise a repeat
 * of request 1 by an evicted client would look like request 1 of a new one.
 */
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import type { Reply, RequestName } from './api.ts';
import type { RealClient } from './real-clients.ts';
import { RecordFile } from './record-file.ts';

/** The last request of a name. */
interface LastRequest extends RequestName {
  /** Missing while the call is open, and if its outcome is unknown or forgotten. */
  readonly output?: Json;
}

interface ClientsRecord extends LastRequest {
  /** The sequence number of the record, starting at 1. */
  readonly n: number;
}

/** A name that has a client. */
interface NamedClient {
  readonly caller: RealClient;
  readonly request: number;
  readonly reply: Promise<Reply>;
}

export interface NamedClientsOptions {
  /** Starts a client. It should ask the given server first. */
  open(leader: ServerId): RealClient;
  /** The maximum number of clients. Beyond it, the least recently used one is evicted. */
  readonly clientsMax: number;
  /** The file that keeps the last requests for the next start of the cluster, if any. */
  readonly file: string | null;
}

const GONE: Reply = {
  status: 410,
  body: 'The reply to this request is no longer known. The request may have been executed, and is not executed again. Continue with a higher x-request.',
};

export class NamedClients {
  readonly #options: NamedClientsOptions;
  readonly #last = new Map<string, LastRequest>();
  /** The least recently used client comes first. */
  readonly #clients = new Map<string, NamedClient>();
  #file: RecordFile<ClientsRecord> | null = null;
  #records = 0;

  constructor(options: NamedClientsOptions) {
    this.#options = options;
    if (options.file === null) return;
    this.#file = new RecordFile<ClientsRecord>(options.file, ({ n, ...last }) => {
      this.#last.set(last.client, last);
      this.#records = n;
    });
    // Compacts the file to one record for each name.
    this.#file.replace([...this.#last.values()].map((last) => ({ n: this.#records, ...last })));
  }

  /**
   * Executes a request with a new number. A repeat of the last request gets the same reply, if that is still known. Any
   * other request gets status 410. `leader` is the server that got the request.
   */
  async ask(name: RequestName, operation: Operation, leader: ServerId): Promise<Reply> {
    const last = this.#last.get(name.client);
    if (last === undefined || name.request > last.request)
      return this.#begin(name, operation, leader);
    if (name.request < last.request) return GONE;
    if (last.output !== undefined) return { status: 200, body: last.output };
    return this.#clients.get(name.client)?.reply ?? GONE;
  }

  close(): void {
    this.#file?.sync();
    this.#file?.close();
    this.#file = null;
  }

  #begin({ client, request }: RequestName, operation: Operation, leader: ServerId): Promise<Reply> {
    this.#note({ client, request });
    // The number must be on the disk before the request can be executed.
    this.#file?.sync();
    const earlier = this.#clients.get(client);
    const caller = earlier?.caller ?? this.#options.open(leader);
    const call = async (): Promise<Reply> => {
      // A client has only one open operation.
      await earlier?.reply;
      const output = await caller.call(operation);
      if (output === undefined) return GONE;
      // Meanwhile the client may have been evicted, or a later request may have come.
      const isStillLast = this.#clients.get(client)?.request === request;
      if (isStillLast) this.#note({ client, request, output });
      return { status: 200, body: output };
    };
    const reply = call();
    // Deleting the name first moves it to the end of the map, as the most recently used.
    this.#clients.delete(client);
    this.#clients.set(client, { caller, request, reply });
    if (this.#clients.size > this.#options.clientsMax) this.#evictOldest();
    return reply;
  }

  #evictOldest(): void {
    const [oldest] = this.#clients;
    if (oldest === undefined) return;
    const [client, { caller, request }] = oldest;
    this.#clients.delete(client);
    // Forgets the output, and keeps only the number.
    this.#note({ client, request });
    caller.close();
  }

  /** Remembers a name's last request, and appends it to the file. */
  #note(last: LastRequest): void {
    this.#last.set(last.client, last);
    this.#records += 1;
    this.#file?.append({ n: this.#records, ...last });
  }
}
