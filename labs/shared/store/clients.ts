/**
 * Clients of the key-value store for the scenarios of a Raft. They call random operations, and record the replies, which
 * {@link linearizable} checks.
 *
 * Their requests cross no network. A request is proposed at once, and gets its reply as
 * soon as that server has applied the entry. Without a reply, the client sends the request again (dissertation §6.3).
 *
 * Use: `const clients = new Clients(world, plan)`, then `clients.run(ms)` and `clients.expect(...)` instead of
 * `world.run` and `world.expect`. End with `clients.finish()` and `linearizable(world, clients.history)`.
 */
import type {
  Proposal,
  Random,
  Operation as TimedOperation,
  World,
} from '../../../grader/index.ts';
import type { Json, ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { type KvResult, requestOf } from '../../kv.ts';

/** The number of clients and their behaviour. Times are in milliseconds. */
export interface ClientsPlan {
  readonly clients: number;
  /** The keys that they use. With few keys, clients use the same key more often. With many, the check is faster. */
  readonly keys: readonly string[];
  /** The time between a reply and the next request. */
  readonly pause: readonly [least: number, most: number];
}

/** A request and its reply. `calledAt` and `answer.at` give the order of all events. The times are for reports. */
export interface KvCall extends TimedOperation<Operation> {
  readonly client: string;
  readonly sentMs: number;
  readonly answeredMs: number | null;
}

export class Clients {
  readonly #world: World;
  readonly #clients: readonly LabClient[];
  readonly #answered: KvCall[] = [];
  #closed = false;
  #moment = 0;

  constructor(world: World, plan: ClientsPlan) {
    this.#world = world;
    this.#clients = Array.from(
      { length: plan.clients },
      (_, place) => new LabClient(`c${place + 1}`, world, plan),
    );
  }

  /** All requests so far: first those that have ended, in that order, then the open ones. */
  get history(): readonly KvCall[] {
    return [...this.#answered, ...this.#clients.flatMap(({ open }) => open ?? [])];
  }

  /** The number of requests that have ended. */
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

/** The time that a server gets for its reply, and the pause after a refusal, in milliseconds. */
const PATIENCE_MS = 200;
const PAUSE_MS = 25;

/** One client. It has at most one open request. */
class LabClient {
  readonly #id: string;
  readonly #world: World;
  readonly #plan: ClientsPlan;
  readonly #servers: readonly ServerId[];
  #calls = 0;
  #guesses = 0;
  #leaderId: ServerId | null = null;
  #open: KvCall | null = null;
  /** The attempts for the open call that a server has accepted. */
  #accepted: readonly Proposal[] = [];
  #seen: Seen | null = null;
  /** The time of its next call or, while a call is open, of its next attempt. */
  #wakesAt: number;

  constructor(id: string, world: World, plan: ClientsPlan) {
    this.#id = id;
    this.#world = world;
    this.#plan = plan;
    this.#servers = world.random.shuffle(world.servers);
    this.#wakesAt = world.now + world.random.int(...plan.pause);
  }

  /** The request that is waiting for a reply, if any. */
  get open(): KvCall | null {
    return this.#open;
  }

  /** Takes the steps that are due. Returns the open call when it has ended. */
  work(moment: number, closed: boolean): KvCall | null {
    const { now } = this.#world;
    if (this.#open === null) {
      if (!closed && now >= this.#wakesAt) this.#begin(moment);
      return null;
    }
    const result = this.#result(this.#open);
    if (result !== null) return this.#end(this.#open, moment, result.output);
    if (now >= this.#wakesAt) this.#attempt(this.#open);
    return null;
  }

  #begin(moment: number): void {
    const { random, now: sentMs } = this.#world;
    const client = this.#id;
    this.#calls += 1;
    const value = `${client}.${this.#calls}`;
    const input = anyOperation(random, this.#plan.keys, { value, seen: this.#seen });
    this.#open = { client, input, calledAt: moment, sentMs, answer: null, answeredMs: null };
    this.#attempt(this.#open);
  }

  #attempt({ client, input }: KvCall): void {
    const server = this.#leaderId ?? this.#servers[this.#guesses++ % this.#servers.length] ?? '';
    const proposal = this.#world.propose(server, requestOf(client, this.#calls, input));
    if (proposal !== null) this.#accepted = [...this.#accepted, proposal];
    this.#leaderId = proposal === null ? hintOf(this.#world, server) : null;
    this.#wakesAt = this.#world.now + (proposal === null ? PAUSE_MS : PATIENCE_MS);
  }

  /** The result of an attempt that its server has applied, if any. */
  #result({ client, input }: KvCall): KvResult | null {
    for (const accepted of this.#accepted) {
      const { server, index, term } = accepted;
      const entry = this.#world.isUp(server) ? this.#world.applied(server)[index - 1] : undefined;
      if (entry === undefined) continue;
      // There is no result if the server has restarted since, or has installed a snapshot with this entry.
      const result = this.#world.result(server, index) as KvResult | null | undefined;
      if (result === undefined) continue;
      this.#accepted = this.#accepted.filter((other) => other !== accepted);
      const command = entry.payload.kind === 'command' ? entry.payload.command : null;
      const request = requestOf(client, this.#calls, input);
      const isOwn = entry.term === term && JSON.stringify(command) === JSON.stringify(request);
      if (!isOwn || result === null) continue;
      this.#leaderId = server;
      return result;
    }
    return null;
  }

  #end(call: KvCall, moment: number, output: Json): KvCall {
    const { now, random } = this.#world;
    const { input } = call;
    if (input.type === 'put') this.#seen = input;
    if (input.type === 'get' && typeof output === 'string') {
      this.#seen = { key: input.key, value: output };
    }
    this.#open = null;
    this.#accepted = [];
    this.#wakesAt = now + random.int(...this.#plan.pause);
    return { ...call, answer: { at: moment, output }, answeredMs: now };
  }
}

/**
 * The leader that a server names; `null` if it is down or knows none. Some hints are withheld, because the stale hints
 * of removed servers could send a client in a circle.
 */
function hintOf(world: World, server: ServerId): ServerId | null {
  if (!world.isUp(server) || world.random.chance(0.1)) return null;
  const { leaderId } = world.state(server);
  return leaderId !== null && world.servers.includes(leaderId) ? leaderId : null;
}

/** A random operation. Each written value is new, so that a read shows which write it saw. */
function anyOperation(
  random: Random,
  keys: readonly string[],
  { value, seen }: { readonly value: string; readonly seen: Seen | null },
): Operation {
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
