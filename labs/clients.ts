/**
 * Clients of the key-value store: they send requests, repeat them when no reply arrives, and record the replies.
 *
 * Dissertation §6.2-§6.4. A client sends its requests to the server that it believes to be the leader. A server that is
 * not the leader names the leader. If no reply arrives in time, the client cannot know whether its request was
 * executed. So it sends the same request again, with the same number, perhaps to another server. {@link linearizable}
 * checks the replies.
 *
 * A server replies as soon as it has applied the entry with the request. If it applies another entry at that index, the
 * request is lost, and the client sends it again.
 *
 * Use: `const clients = new Clients(world, plan)`, then `clients.run(ms)` and `clients.expect(...)` instead of
 * `world.run` and `world.expect`. End with `clients.finish()` and `linearizable(world, clients.history)`.
 */
import type { Operation, Proposal, Random, World } from '../grader/index.ts';
import type { Json, Payload, ServerId } from '../skeleton/contract/index.ts';
import { isRequest, type KvOperation, type KvRequest } from './kv.ts';

/** The number of clients and their behaviour. Times are in milliseconds. */
export interface ClientsPlan {
  readonly clients: number;
  /** The keys that they use. With few keys, clients use the same key more often. With many, the check is faster. */
  readonly keys: readonly string[];
  /** The time between a reply and the next request. */
  readonly pause: readonly [least: number, most: number];
  /** The time after which a client resends an unanswered request. */
  readonly patience: number;
}

/** A request and its reply. `calledAt` and `answer.at` give the order of all events. The times are for reports. */
export interface KvCall extends Operation<KvOperation> {
  readonly client: string;
  readonly request: number;
  readonly sentMs: number;
  readonly answeredMs: number | null;
}

export class Clients {
  readonly #world: World;
  readonly #clients: readonly Client[];
  readonly #answered: KvCall[] = [];
  #closed = false;
  #moment = 0;

  constructor(world: World, plan: ClientsPlan) {
    this.#world = world;
    this.#clients = Array.from(
      { length: plan.clients },
      (_, place) => new Client(`c${place + 1}`, world, plan),
    );
  }

  /** All requests so far: first those with a reply, in the order of the replies, then the open ones. */
  get history(): readonly KvCall[] {
    return [...this.#answered, ...this.#clients.flatMap(({ open }) => open ?? [])];
  }

  /** The number of replies so far. */
  get answers(): number {
    return this.#answered.length;
  }

  /** Lets time pass while the clients work. */
  run(ms: number): void {
    this.#world.run(ms, () => this.#work());
  }

  /** Like `world.expect`, but the clients keep working during the wait. */
  expect<T>(what: string, condition: () => T | null | undefined | false, withinMs?: number): T {
    const meanwhile = () => {
      this.#work();
      return condition();
    };
    return this.#world.expect(what, meanwhile, withinMs);
  }

  /** Goal: all open requests get a reply. The clients send no new ones. */
  finish(): void {
    this.#closed = true;
    this.expect('every client gets the reply to its last request', () =>
      this.#clients.every(({ open }) => open === null),
    );
  }

  #work(): void {
    for (const client of this.#clients) {
      this.#moment += 1;
      const answered = client.work(this.#moment, this.#closed);
      if (answered !== null) this.#answered.push(answered);
    }
  }
}

/** The value of a key when a client last saw it. */
interface Seen {
  readonly key: string;
  readonly value: string;
}

/** One client. It has at most one open request. */
class Client {
  readonly #name: string;
  readonly #world: World;
  readonly #plan: ClientsPlan;
  #requests = 0;
  #open: KvCall | null = null;
  /** The server that it believes to be the leader. */
  #server: ServerId;
  /** The place in the log that a server has given its open request. */
  #proposal: Proposal | null = null;
  #seen: Seen | null = null;
  /** The time at which it sends a new request or repeats the open one. */
  #sendsAt: number;

  constructor(name: string, world: World, plan: ClientsPlan) {
    this.#name = name;
    this.#world = world;
    this.#plan = plan;
    this.#server = world.random.pick(world.servers);
    this.#sendsAt = world.now + world.random.int(...plan.pause);
  }

  /** The request that is waiting for a reply, if any. */
  get open(): KvCall | null {
    return this.#open;
  }

  /** Sends a new request or repeats the open one, if it is time. Returns the request when its reply has arrived. */
  work(moment: number, closed: boolean): KvCall | null {
    const isTime = this.#world.now >= this.#sendsAt;
    if (this.#open === null) {
      if (!closed && isTime) this.#begin(moment);
      return null;
    }
    const reply = this.#reply();
    if (reply !== null && reply !== 'lost') return this.#end(this.#open, moment, reply.output);
    if (reply === 'lost' || isTime) this.#send(this.#open);
    return null;
  }

  #begin(moment: number): void {
    this.#requests += 1;
    const value = `${this.#name}.${this.#requests}`;
    this.#open = {
      client: this.#name,
      request: this.#requests,
      input: anyOperation(this.#world.random, this.#plan.keys, { value, seen: this.#seen }),
      calledAt: moment,
      sentMs: this.#world.now,
      answer: null,
      answeredMs: null,
    };
    this.#send(this.#open);
  }

  /** Sends a request to the server that it believes to be the leader, or to any server if that one has not replied. */
  #send({ client, request, input }: KvCall): void {
    const { random, servers, now } = this.#world;
    if (this.#proposal !== null) this.#server = random.pick(servers);
    const command: KvRequest = { client, request, operation: input };
    this.#proposal = this.#world.propose(this.#server, command);
    if (this.#proposal !== null) {
      this.#sendsAt = now + this.#plan.patience;
      return;
    }
    this.#server = leaderKnownTo(this.#world, this.#server) ?? random.pick(servers);
    this.#sendsAt = now + random.int(5, 50);
  }

  /** The reply to the open request; `null` if there is none yet, `lost` if another entry has taken its place. */
  #reply(): { readonly output: Json } | 'lost' | null {
    if (this.#proposal === null) return null;
    const { server, index, term } = this.#proposal;
    if (!this.#world.isUp(server)) return null;
    const entry = this.#world.applied(server)[index - 1];
    if (entry === undefined) return null;
    if (entry.term !== term || !this.#isOpenRequest(entry.payload)) return 'lost';
    // There is no result if the server has restarted since, or has installed a snapshot with this entry.
    const output = this.#world.result(server, index);
    return output === undefined ? null : { output };
  }

  #isOpenRequest(payload: Payload): boolean {
    if (payload.kind !== 'command' || !isRequest(payload.command)) return false;
    const { client, request } = payload.command;
    return client === this.#name && request === this.#requests;
  }

  #end(call: KvCall, moment: number, output: Json): KvCall {
    const { now, random } = this.#world;
    const { input } = call;
    if (input.type === 'put') this.#seen = input;
    if (input.type === 'get' && typeof output === 'string') {
      this.#seen = { key: input.key, value: output };
    }
    this.#open = null;
    this.#proposal = null;
    this.#sendsAt = now + random.int(...this.#plan.pause);
    return { ...call, answer: { at: moment, output }, answeredMs: now };
  }
}

/** The leader that a server names; `null` if it is down or knows none. */
function leaderKnownTo(world: World, server: ServerId): ServerId | null {
  if (!world.isUp(server)) return null;
  const { leaderId } = world.state(server);
  return leaderId !== null && world.servers.includes(leaderId) ? leaderId : null;
}

/** A random operation. Each written value is new, so that a read shows which write it saw. */
function anyOperation(
  random: Random,
  keys: readonly string[],
  { value, seen }: { readonly value: string; readonly seen: Seen | null },
): KvOperation {
  const key = random.pick(keys);
  switch (random.int(1, 7)) {
    case 1:
    case 2:
      return { type: 'put', key, value };
    case 3:
      return { type: 'append', key, value: `,${value}` };
    case 4:
    case 5:
      return { type: 'cas', key: seen?.key ?? key, expected: seen?.value ?? null, value };
    default:
      return { type: 'get', key };
  }
}
