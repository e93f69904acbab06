/**
 * The state machine of a real server: a key-value store with a session for each client.
 *
 * A client numbers its requests. The service executes a repeated request only once, and gives the same answer again
 * (paper §8; dissertation §6.3).
 */
import type { Json, LogEntry } from '../../skeleton/contract/index.ts';
import type { ServiceModel } from '../checkers/history.ts';

/** An operation on one key, see `KvOperation` in `labs/kv.ts`. */
export type KeyOperation =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  | {
      readonly type: 'cas';
      readonly key: string;
      readonly expected: string | null;
      readonly value: string;
    };

/** A client request. Each command in the log is a list of requests. */
export type KeyRequest = {
  readonly operation: KeyOperation | { readonly type: 'delete'; readonly key: string };
  /** The client and the number of its request; `null` if duplicates are not detected. */
  readonly session: { readonly client: string; readonly request: number } | null;
};

/** For `JSON.stringify`: shows the requests in a command as a short text, such as `x=1, get y`. */
export function withShortRequests(name: string, value: unknown): unknown {
  if (name !== 'command' || !isRequests(value)) return value;
  return value.map(({ operation }) => operationText(operation)).join(', ');
}

/** A wrong Raft can put anything into a command. */
function isRequests(value: unknown): value is readonly KeyRequest[] {
  return Array.isArray(value) && value.every((one) => typeof one?.operation?.key === 'string');
}

function operationText(operation: KeyRequest['operation']): string {
  const { type, key } = operation;
  switch (type) {
    case 'get':
    case 'delete':
      return `${type} ${key}`;
    case 'put':
      return `${key}=${operation.value}`;
    case 'append':
      return `${key}+=${operation.value}`;
    case 'cas':
      return `${key}: ${operation.expected ?? 'none'} → ${operation.value}`;
  }
}

/** The last request of a client, and its answer. */
type LastRequest = { readonly request: number; readonly answer: Json };

type Copy = {
  readonly values: readonly (readonly [string, string])[];
  readonly sessions: readonly (readonly [string, LastRequest])[];
};

/** The maximum number of sessions. Beyond it, the service drops the least recently used session. */
const SESSIONS_MAX = 10_000;

export class KeyService {
  readonly #model: ServiceModel<KeyOperation>;
  #values = new Map<string, string>();
  #sessions = new Map<string, LastRequest>();

  constructor(model: ServiceModel<KeyOperation>) {
    this.#model = model;
  }

  /** The number of keys that have a value. */
  get size(): number {
    return this.#values.size;
  }

  /** Executes the requests in an entry, and returns their answers. */
  apply({ payload }: LogEntry): readonly Json[] {
    if (payload.kind !== 'command') return [];
    return (payload.command as readonly KeyRequest[]).map((request) => this.#execute(request));
  }

  /** Executes a request without a log entry. Only for reads: other servers do not learn of it. */
  read({ operation }: KeyRequest): Json {
    return this.#perform(operation);
  }

  /** A copy of the data, for a snapshot. */
  copy(): Json {
    return { values: [...this.#values], sessions: [...this.#sessions] } satisfies Copy;
  }

  restore(data: Json): void {
    const { values, sessions } = data as Copy;
    this.#values = new Map(values);
    this.#sessions = new Map(sessions);
  }

  #execute({ operation, session }: KeyRequest): Json {
    if (session === null) return this.#perform(operation);
    const { client, request } = session;
    const last = this.#sessions.get(client);
    // A client sends its next request only after an answer, so nobody is waiting for an older request.
    if (last !== undefined && request <= last.request) {
      return request === last.request ? last.answer : null;
    }
    const answer = this.#perform(operation);
    this.#sessions.delete(client);
    this.#sessions.set(client, { request, answer });
    const [oldest] = this.#sessions.keys();
    if (this.#sessions.size > SESSIONS_MAX && oldest !== undefined) this.#sessions.delete(oldest);
    return answer;
  }

  #perform(operation: KeyRequest['operation']): Json {
    const { key } = operation;
    if (operation.type === 'delete') return this.#values.delete(key);
    const { state, output } = this.#model.step(this.#values.get(key) ?? null, operation);
    if (typeof state === 'string') this.#values.set(key, state);
    return output;
  }
}
