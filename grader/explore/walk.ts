/** A random walk: plays a random sequence of possible steps. */
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import { configurationAt } from '../checkers/servers.ts';
import type { SentMessage } from '../run/in-flight.ts';
import type { NetworkStep, ScheduleStep, ServerStep } from '../run/schedule.ts';
import { handlerOfMessage } from '../sim/fault.ts';
import type { Machine } from '../sim/machine.ts';
import type { Stream } from '../sim/random.ts';
import { lastIndex } from '../trace/log.ts';
import type { Player } from './player.ts';
import type { WalkAction, WalkProfile } from './walk-profile.ts';

/** Commands that are easily mistaken for something else, or for a missing value. */
const ODD_COMMANDS: readonly Json[] = [
  null,
  0,
  false,
  '',
  [],
  '0',
  'a,b',
  { a: [null] },
  { kind: 'config', servers: [] },
  'x'.repeat(20_000),
];
/** The maximum number of effects after which a server crashes in the middle of a step. */
const EFFECTS_MAX = 4;
/** The number of attempts for each step, because not every choice is possible. */
const ATTEMPTS = 3;
/** The next delivery is drawn from this many of the newest messages, because those help the cluster make progress. */
const NEWEST = 6;
/** How far a snapshot lags behind the last applied entry. At -1 it covers an unapplied entry, so it is invalid. */
const BEHIND = [0, 0, 0, 1, 2, -1];

/** The probability that a late message arrives before the next action. */
const LATE = 0.1;
/** The probability that a message can arrive again. */
const REPEATED = 0.05;
/** The probability that a partition change heals the network. */
const HEALED = 0.3;
/** The probability that a request goes to a random server instead of a leader. */
const ASTRAY = 0.05;
/** The probability that an administrator asks for a random set of servers. */
const ODD_CHANGE = 0.1;

/** Plays a random walk, and returns its steps. The player knows whether the Raft failed. */
export function walk(options: RandomWalkOptions): readonly ScheduleStep[] {
  return new RandomWalk(options).steps();
}

export interface RandomWalkOptions {
  readonly player: Player;
  readonly profile: WalkProfile;
  readonly random: Stream;
  /** Handlers that must not be called, by their names. */
  readonly avoided: ReadonlySet<string>;
}

class RandomWalk {
  readonly #player: Player;
  readonly #profile: WalkProfile;
  readonly #random: Stream;
  readonly #avoided: ReadonlySet<string>;
  readonly #actions: readonly (readonly [WalkAction, number])[];
  /** Messages that arrive soon. */
  readonly #waiting: SentMessage[] = [];
  /** Messages that were lost or have arrived. They can still arrive much later. */
  readonly #late: SentMessage[] = [];
  /** One side of the partition. The other servers are on the other side. */
  #side: readonly ServerId[] = [];
  #commands = 0;

  constructor({ player, profile, random, avoided }: RandomWalkOptions) {
    this.#player = player;
    this.#profile = profile;
    this.#random = random;
    this.#avoided = avoided;
    this.#actions = [...profile.actions].filter(([action]) => !avoided.has(action));
  }

  steps(): readonly ScheduleStep[] {
    const { length } = this.#profile;
    const steps: ScheduleStep[] = [];
    this.#send();
    for (let id = 1; id <= length * ATTEMPTS && steps.length < length; id++) {
      const step = this.#withCrash(this.#next(id));
      if (!this.#player.take(step)) continue;
      steps.push(step);
      if (this.#player.ended !== null) break;
      this.#send();
    }
    return steps;
  }

  #areLinked(one: ServerId, other: ServerId): boolean {
    return this.#side.includes(one) === this.#side.includes(other);
  }

  /** Hands the messages of the last step to the network. */
  #send(): void {
    for (const sent of this.#player.sent) {
      const { from, to, type } = sent.origin;
      if (this.#avoided.has(handlerOfMessage(type))) continue;
      const isLost = !this.#areLinked(from, to) || this.#random.chance(this.#profile.loss);
      (isLost ? this.#late : this.#waiting).push(sent);
    }
  }

  #next(id: number): NetworkStep | ServerStep {
    const { hurry, partition, servers } = this.#profile;
    const random = this.#random;
    if (this.#waiting.length > 0 && !random.chance(hurry)) return this.#arrival(id, this.#waiting);
    if (this.#late.length > 0 && random.chance(LATE)) return this.#arrival(id, this.#late);
    if (random.chance(partition)) {
      this.#side = random.chance(HEALED) ? [] : servers.filter(() => random.chance(0.5));
    }
    return this.#action(id);
  }

  #arrival(id: number, messages: SentMessage[]): NetworkStep {
    const last = messages.length - 1;
    const [sent] = messages.splice(this.#random.int(Math.max(0, last + 1 - NEWEST), last), 1);
    if (sent === undefined) throw new Error('no message can arrive');
    if (this.#random.chance(REPEATED)) this.#late.push(sent);
    return { id, does: 'deliver', message: sent.origin };
  }

  #action(id: number): ServerStep {
    const random = this.#random;
    const { machines } = this.#player;
    const any = random.pick(machines);
    const server = any.id;
    if (any.booted === null) return { id, does: 'restart', server };
    const does = this.#draw();
    if (does === 'restart' || does === 'electionTimeout') return { id, does, server };
    if (does === 'takeSnapshot') return { id, does, server, behind: random.pick(BEHIND) };
    if (random.chance(ASTRAY)) return this.#request(id, does, any);
    const isHere = (other: Machine): boolean => this.#areLinked(other.id, server);
    const leaders = machines.filter((machine) => isLeader(machine) && isHere(machine));
    if (leaders.length > 0) return this.#request(id, does, random.pick(leaders));
    // Without a leader on this side of the network, the next thing that matters is an election.
    return { id, does: 'electionTimeout', server };
  }

  #request(id: number, does: WalkAction, machine: Machine): ServerStep {
    const server = machine.id;
    if (does === 'clientRequest') return { id, does, server, command: this.#command() };
    if (does === 'changeServers') return { id, does, server, servers: this.#change(machine) };
    return { id, does: 'heartbeatTimeout', server };
  }

  /** Draws an action, weighted by frequency. */
  #draw(): WalkAction {
    const sum = this.#actions.reduce((total, [, frequency]) => total + frequency, 0);
    let left = this.#random.next() * sum;
    const drawn = this.#actions.find(([, frequency]) => {
      left -= frequency;
      return left < 0;
    });
    return drawn?.[0] ?? 'electionTimeout';
  }

  #command(): Json {
    const isOdd = this.#profile.hasOddCommands && this.#random.chance(0.5);
    return isOdd ? this.#random.pick(ODD_COMMANDS) : `c${++this.#commands}`;
  }

  /** Draws a new configuration. It usually adds or removes one server. */
  #change({ state }: Machine): readonly ServerId[] {
    const { servers, initial } = this.#profile;
    const random = this.#random;
    const isOdd = state === null || random.chance(ODD_CHANGE);
    if (isOdd) return servers.filter(() => random.chance(0.5));
    const now = configurationAt(state, lastIndex(state), initial).servers;
    const one = random.pick(servers);
    return now.includes(one) ? now.filter((server) => server !== one) : [...now, one];
  }

  #withCrash(step: NetworkStep | ServerStep): ScheduleStep {
    const { crash } = this.#profile;
    if (crash === 0 || !this.#random.chance(crash)) return step;
    return { ...step, crashAfter: this.#random.int(0, EFFECTS_MAX) };
  }
}

function isLeader({ booted, state }: Machine): boolean {
  return booted !== null && state?.role === 'leader';
}
