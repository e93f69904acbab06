/**
 * Clients of the key-value store for the scenarios of a Raft. They call random operations, and record the replies, which
 * {@link linearizable} checks.
 *
 * Each one is the client of lab 3, but its packets cross no network. A request is proposed at once, and gets its reply as
 * soon as that server has applied the entry. Without a reply, the client sends the request again (dissertation §6.3).
 *
 * Use: `const clients = new Clients(world, plan)`, then `clients.run(ms)` and `clients.expect(...)` instead of
 * `world.run` and `world.expect`. End with `clients.finish()` and `linearizable(world, clients.history)`.
 */
import type { Proposal, Random, Operation as TimedOperation, World } from '../grader/index.ts';
import type { Environment, Json, ServerId } from '../skeleton/contract/index.ts';
import type { ClientStep, Operation, Packet } from '../skeleton/contract/service.ts';
import { isRequest, kvClient, notLeader } from './kv.ts';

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

type KvClientState = Parameters<typeof kvClient.timeout>[0];

/** A request that a server has accepted. */
interface AcceptedRequest extends Proposal {
  readonly request: Json;
}

/** One client. It has at most one open request. */
class LabClient {
  readonly #world: World;
  readonly #plan: ClientsPlan;
  readonly #env: Environment;
  #state: KvClientState;
  #calls = 0;
  #open: KvCall | null = null;
  /** The end of the open call. Its output is `undefined` if the client has given up. */
  #ended: { readonly output: Json | undefined } | null = null;
  #accepted: readonly AcceptedRequest[] = [];
  #seen: Seen | null = null;
  /** The time of its next call or, while a call is open, of its timeout. */
  #wakesAt: number;

  constructor(id: string, world: World, plan: ClientsPlan) {
    const { random } = world;
    this.#world = world;
    this.#plan = plan;
    this.#env = { id, servers: random.shuffle(world.servers), random: () => random.next() };
    this.#state = kvClient.start(this.#env).state;
    this.#wakesAt = world.now + random.int(...plan.pause);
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
    this.#receiveReplies();
    if (this.#ended !== null) return this.#end(this.#open, moment, this.#ended.output);
    if (now >= this.#wakesAt) this.#take(kvClient.timeout(this.#state, this.#env));
    return null;
  }

  #begin(moment: number): void {
    const { random, now: sentMs } = this.#world;
    const { id: client } = this.#env;
    this.#calls += 1;
    const value = `${client}.${this.#calls}`;
    const input = anyOperation(random, this.#plan.keys, { value, seen: this.#seen });
    this.#open = { client, input, calledAt: moment, sentMs, answer: null, answeredMs: null };
    this.#take(kvClient.call(this.#state, input, this.#env));
  }

  #take({ state, effects }: ClientStep<KvClientState>): void {
    this.#state = state;
    for (const effect of effects) {
      if (effect.type === 'setTimer') this.#wakesAt = this.#world.now + effect.ms;
      if (effect.type === 'return') this.#ended = effect;
      if (effect.type === 'giveUp') this.#ended = { output: undefined };
    }
    // A server may reply at once, and that is a later step of the client.
    for (const effect of effects) if (effect.type === 'send') this.#send(effect.packet);
  }

  #send({ to: server, body: request }: Packet): void {
    if (!isRequest(request)) throw new Error('the client has sent an unknown request');
    const proposal = this.#world.propose(server, request);
    if (proposal !== null) this.#accepted = [...this.#accepted, { ...proposal, request }];
    else this.#receive(server, notLeader(request, hintOf(this.#world, server)));
  }

  #receiveReplies(): void {
    for (const accepted of this.#accepted) {
      const { server, index, term, request } = accepted;
      const entry = this.#world.isUp(server) ? this.#world.applied(server)[index - 1] : undefined;
      if (entry === undefined) continue;
      // There is no result if the server has restarted since, or has installed a snapshot with this entry.
      const reply = this.#world.result(server, index);
      if (reply === undefined) continue;
      this.#accepted = this.#accepted.filter((other) => other !== accepted);
      const command = entry.payload.kind === 'command' ? entry.payload.command : null;
      const isOwn = entry.term === term && JSON.stringify(command) === JSON.stringify(request);
      if (isOwn && reply !== null) this.#receive(server, reply);
    }
  }

  #receive(from: ServerId, body: Json): void {
    this.#take(kvClient.receive(this.#state, { from, to: this.#env.id, body }, this.#env));
  }

  #end(call: KvCall, moment: number, output: Json | undefined): KvCall {
    const { now, random } = this.#world;
    const { input } = call;
    if (input.type === 'put') this.#seen = input;
    if (input.type === 'get' && typeof output === 'string') {
      this.#seen = { key: input.key, value: output };
    }
    this.#open = null;
    this.#ended = null;
    this.#accepted = [];
    this.#wakesAt = now + random.int(...this.#plan.pause);
    if (output === undefined) return call;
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
