/** Three servers with chapter 16, in virtual time. The links of `c` have a delay and a limited bandwidth. */
import type { Effect, Message, ServerId, Step } from '../../skeleton/contract/index.ts';
import { pipelined } from '../raft.ts';
import { handle, type Machine } from './cluster.test-helper.ts';

export class TimedCluster {
  readonly a = machine('a', 0);
  readonly b = machine('b', 0.9);
  readonly c = machine('c', 0.01);
  /** While true, `c` gets no input. */
  isDown = true;
  /** The data of each snapshot. */
  store = '';
  snapshotEvery = Number.POSITIVE_INFINITY;
  bytesToC = 0;
  restores = 0;
  #now = 0;
  readonly #link;
  /** A timer has a name, so that setting it again replaces it. */
  readonly #events = new Map<string | symbol, { at: number; act: () => void }>();
  readonly #busyUntil = new Map<string, number>();

  constructor(link: { megabytesPerSecond: number; delayMs: number }) {
    this.#link = link;
    this.#take(this.a, pipelined.electionTimeout(this.a.state, this.a.env));
    this.run(10);
  }

  run(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const [key, event] = [...this.#events].reduce((x, y) => (y[1].at < x[1].at ? y : x));
      if (event.at > end) break;
      this.#events.delete(key);
      this.#now = event.at;
      event.act();
    }
    this.#now = end;
  }

  /** Gives `a` a command every 10 ms. */
  write(count: number, command = 'x'): void {
    const { a } = this;
    for (let n = 0; n < count; n += 1) {
      this.#take(a, pipelined.clientRequest(a.state, command, a.env));
      this.run(10);
      if (a.state.lastApplied % this.snapshotEvery !== 0) continue;
      this.#take(a, pipelined.takeSnapshot(a.state, a.state.lastApplied, this.store, a.env));
    }
  }

  #take(server: Machine, { state, effects }: Step): void {
    server.state = state;
    for (const effect of effects) this.#perform(server, effect);
  }

  #perform(server: Machine, effect: Effect): void {
    const { env } = server;
    if (effect.type === 'send') this.#send(effect.message);
    if (effect.type === 'restore') this.restores += 1;
    if (effect.type === 'cancelTimer') this.#events.delete(env.id + effect.timer);
    if (effect.type !== 'setTimer') return;
    const step = () => pipelined[`${effect.timer}Timeout`](server.state, env);
    this.#plan(env.id + effect.timer, this.#now + effect.ms, server, step);
  }

  #send(m: Message): void {
    const to = [this.a, this.b].find(({ env }) => env.id === m.to) ?? this.c;
    if (to === this.c && this.isDown) return;
    const link = m.from + m.to;
    const [bytes, delayMs] = link.includes('c')
      ? [JSON.stringify(m).length, this.#link.delayMs]
      : [0, 1];
    if (to === this.c) this.bytesToC += bytes;
    const begin = Math.max(this.#now, this.#busyUntil.get(link) ?? 0);
    const end = begin + bytes / this.#link.megabytesPerSecond / 1000;
    this.#busyUntil.set(link, end);
    this.#plan(Symbol(link), end + delayMs, to, () => handle(pipelined, to, m));
  }

  #plan(key: string | symbol, at: number, server: Machine, step: () => Step): void {
    const act = () => {
      if (server !== this.c || !this.isDown) this.#take(server, step());
    };
    this.#events.set(key, { at, act });
  }
}

function machine(id: ServerId, random: number): Machine {
  const env = { id, servers: ['a', 'b', 'c'], random: () => random };
  return { env, state: pipelined.restart(null, env).state, disk: null, applied: [] };
}
