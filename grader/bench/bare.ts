/**
 * A minimal simulator: a queue, delays, timers and handler calls. It checks, freezes and records nothing. The engine is
 * measured against it.
 */
import type {
  Effect,
  Environment,
  ServerId,
  ServerState,
  TimerName,
} from '../../skeleton/contract/index.ts';
import { dispatch } from '../sim/dispatch.ts';
import type { Booted } from '../sim/machine.ts';
import { Queue } from '../sim/queue.ts';
import { Stream } from '../sim/random.ts';
import type { Input } from '../trace/event.ts';

interface BareServer {
  readonly booted: Booted;
  readonly env: Environment;
  state: ServerState;
  /** The number of times that each timer was set. It identifies an outdated timeout. */
  readonly settings: Record<TimerName, number>;
}

type BareEvent =
  | Extract<Input, { type: 'deliver' }>
  | {
      readonly type: `${TimerName}Timeout`;
      readonly timer: TimerName;
      readonly server: BareServer;
      /** The timer's count in `settings` when this timeout was queued. It fires only if that is still the count. */
      readonly setting: number;
    };

const TIMEOUTS = { election: 'electionTimeout', heartbeat: 'heartbeatTimeout' } as const;

export class BareLoop {
  events = 0;
  now = 0;
  readonly #servers = new Map<ServerId, BareServer>();
  readonly #queue = new Queue<BareEvent>();
  readonly #network = new Stream('bare', 'network');

  constructor(boot: () => Booted, ids: readonly ServerId[]) {
    for (const id of ids) {
      const stream = new Stream('bare', id);
      const env: Environment = { id, servers: ids, random: () => stream.next() };
      const booted = boot();
      const { state, effects } = booted.raft.restart(null, env);
      const server: BareServer = { booted, env, state, settings: { election: 0, heartbeat: 0 } };
      this.#servers.set(id, server);
      this.#carryOut(server, effects);
    }
  }

  /** Processes all events up to this time, in microseconds. */
  runUntil(until: number): void {
    while (this.#queue.nextAt <= until) {
      this.now = this.#queue.nextAt;
      this.#happen(this.#queue.pop());
    }
    this.now = until;
  }

  /** Proposes a command to the current leader, if there is one. */
  propose(command: number): void {
    for (const server of this.#servers.values()) {
      if (server.state.role !== 'leader') continue;
      this.#call(server, { type: 'clientRequest', command });
      return;
    }
  }

  #happen(coming: BareEvent): void {
    if (coming.type === 'deliver') {
      const server = this.#servers.get(coming.message.to);
      if (server !== undefined) this.#call(server, coming);
    } else if (coming.server.settings[coming.timer] === coming.setting) {
      this.#call(coming.server, coming);
    }
  }

  #call(server: BareServer, input: Input): void {
    server.booted.beginCall();
    const step = dispatch(server.booted.raft, input, server.state, null, server.env);
    this.events++;
    server.state = step.state;
    this.#carryOut(server, step.effects);
  }

  #carryOut(server: BareServer, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type === 'send') {
        // A message takes 1 to 10 ms. All times here are in microseconds.
        const delay = Math.round((1 + this.#network.next() * 9) * 1000);
        this.#queue.push(this.now + delay, { type: 'deliver', message: effect.message });
      } else if (effect.type === 'setTimer') {
        const { timer } = effect;
        const setting = ++server.settings[timer];
        const at = this.now + Math.round(effect.ms * 1000);
        this.#queue.push(at, { type: TIMEOUTS[timer], timer, server, setting });
      } else if (effect.type === 'cancelTimer') {
        // The timeout stays in the queue, and is now outdated.
        server.settings[effect.timer]++;
      }
    }
  }
}
