/** A client of real servers. It retries a request until it gets an answer. The request is executed only once. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Json } from '../../skeleton/contract/index.ts';
import type { KeyOperation } from './key-service.ts';

/** The timeout for one attempt, in milliseconds. A paused server does not answer at all. */
const ATTEMPT_MS = 700;
const PAUSE_MS = 20;

export class KeyClient {
  readonly #name: string;
  readonly #addresses: () => readonly string[];
  #requests = 0;
  /** The number of failed attempts. After each failure, the client tries the next server. */
  #failures = 0;

  /** @param addresses - Returns the current addresses of all servers. */
  constructor(name: string, addresses: () => readonly string[]) {
    this.#name = name;
    this.#addresses = addresses;
  }

  /** Returns the answer, or `undefined` if `signal` aborts first. In that case the request's outcome is unknown. */
  async call(operation: KeyOperation, signal: AbortSignal): Promise<Json | undefined> {
    this.#requests += 1;
    const headers = { 'x-client': this.#name, 'x-request': `${this.#requests}` };
    while (!signal.aborted) {
      const addresses = this.#addresses();
      const address = addresses[this.#failures % addresses.length] ?? '';
      try {
        const attempt = AbortSignal.any([signal, AbortSignal.timeout(ATTEMPT_MS)]);
        const response = await fetch(`${address}${pathOf(operation)}`, {
          method: METHODS[operation.type],
          headers,
          signal: attempt,
          ...('value' in operation ? { body: operation.value } : {}),
        });
        const answer = (await response.json()) as Json;
        if (response.status === 200) return operation.type === 'put' ? null : answer;
      } catch {
        // The server is down, paused or partitioned.
      }
      this.#failures += 1;
      await delay(PAUSE_MS);
    }
    return undefined;
  }
}

const METHODS = { get: 'GET', put: 'PUT', append: 'POST', cas: 'PUT' } as const;

function pathOf(operation: KeyOperation): string {
  const path = `/kv/${encodeURIComponent(operation.key)}`;
  if (operation.type !== 'cas') return path;
  const { expected } = operation;
  return `${path}?${expected === null ? 'new' : `was=${encodeURIComponent(expected)}`}`;
}
