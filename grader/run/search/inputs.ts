/**
 * Draws the inputs of a random walk other than messages: timeouts, restarts, commands, snapshots and changes of
 * membership.
 *
 * A walk can have one "burst", in which an input comes many times in a row. That makes a long log or a high term.
 */

import type { Json, ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Machine } from '../../sim/machine.ts';
import type { Stream } from '../../sim/random.ts';
import { isExtended } from '../../trace/administrator.ts';
import { lastIndex } from '../../trace/log.ts';
import type { SentMessage } from '../in-flight.ts';
import { type Asking, RandomAdministrator, throughPreVote } from './extensions.ts';
import type { NextStep, SearchRun } from './search-run.ts';
import type { WalkAction, WalkProfile } from './walk-profile.ts';

/**
 * Commands that are easily mistaken for something else, or for a missing value. The search also runs without a lab, as
 * in the playground, so it has this sample of its own. The scenarios use the full list, `labs/shared/extremes.ts`.
 */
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
/** The number of applied entries that a snapshot leaves out is drawn from this list. */
const BEHIND = [0, 0, 0, 0, 1, 2];
/** The probability that a request goes to a random server instead of a leader. */
const ASTRAY = 0.05;
/** The probability that an administrator asks for a random list of servers, which may name one twice. */
const ODD_CHANGE = 0.1;
/** The probability that the burst begins at an input of the kind that the walk's profile has chosen for it. */
const BURST = 0.2;
/** The probability that nothing disturbs the pre-vote after an election timeout. */
const QUICK_PRE_VOTE = 0.7;

/** An input for a server. */
export type NextInput = Exclude<NextStep, { readonly message: unknown }> | Asking;

export class RandomInputs {
  readonly #run: SearchRun;
  readonly #profile: WalkProfile;
  readonly #random: Stream;
  /** The sum of the frequencies of all actions. */
  readonly #sum: number;
  readonly #administrator: RandomAdministrator;
  /** True once the walk has had its burst. */
  #hasBurst = false;

  constructor(run: SearchRun, profile: WalkProfile, random: Stream) {
    this.#run = run;
    this.#profile = profile;
    this.#random = random;
    this.#administrator = new RandomAdministrator(run, random);
    this.#sum = profile.actions.reduce((total, [, frequency]) => total + frequency, 0);
  }

  /**
   * Draws an input. It picks a random server, and restarts it if it is down. A request, such as a command, usually goes
   * to a leader that this server can reach.
   */
  draw(areLinked: (one: ServerId, other: ServerId) => boolean): NextInput {
    const random = this.#random;
    const any = random.pick(this.#run.machines);
    const server = any.id;
    if (any.booted === null) return { does: 'restart', server };
    const does = this.#action();
    if (does === 'restart' || does === 'electionTimeout') return { does, server };
    const leaders = this.#run.leaders((other) => areLinked(other, server));
    if (does === 'takeSnapshot') {
      return { does, server: random.pick([any, ...leaders]).id, behind: random.pick(BEHIND) };
    }
    if (random.chance(ASTRAY)) return this.#request(does, any);
    if (leaders.length > 0) return this.#request(does, random.pick(leaders));
    // Without a leader on this side of the network, the next thing that matters is an election.
    return { does: 'electionTimeout', server };
  }

  /**
   * Gives an input to its server, or a whole burst of it.
   *
   * @returns The messages that it caused. Of a burst, these are only the first and the last one for each receiver.
   */
  give(input: NextInput): SentMessage[] {
    const run = this.#run;
    if (input.does === 'ask') return this.#administrator.ask(input);
    const hasPreVote = input.does === 'electionTimeout' && isExtended(run.info);
    if (hasPreVote && this.#random.chance(QUICK_PRE_VOTE)) return throughPreVote(run, input);
    run.take(input);
    const { burst } = this.#profile;
    const canBurst = !this.#hasBurst && input.does === burst?.of;
    if (!canBurst || !this.#random.chance(BURST)) return run.fresh();
    this.#hasBurst = true;
    for (let count = 1; count < burst.size; count++) {
      run.take(
        input.does === 'clientRequest' ? { ...input, command: this.#plainCommand() } : input,
      );
    }
    const all = run.fresh();
    const receivers = all.map(({ origin }) => origin.to);
    return all.filter(
      ({ origin: { to } }, at) => receivers.indexOf(to) === at || receivers.lastIndexOf(to) === at,
    );
  }

  /** Builds an input that is meant for a leader. */
  #request(does: WalkAction, machine: Machine): NextInput {
    const server = machine.id;
    if (does === 'clientRequest') return { does, server, command: this.#command() };
    if (does === 'changeServers') return { does, server, servers: this.#change(machine) };
    if (does === 'TransferLeadership' || does === 'Reconfigure')
      return { does: 'ask', server, request: this.#administrator.draw(does, machine) };
    return { does: 'heartbeatTimeout', server };
  }

  /** Draws an action, weighted by frequency. */
  #action(): WalkAction {
    let left = this.#random.next() * this.#sum;
    for (const [action, frequency] of this.#profile.actions) {
      left -= frequency;
      if (left < 0) return action;
    }
    return 'electionTimeout';
  }

  #command(): Json {
    const isOdd = this.#profile.hasOddCommands && this.#random.chance(0.5);
    return isOdd ? this.#random.pick(ODD_COMMANDS) : this.#plainCommand();
  }

  #plainCommand(): string {
    return `c${this.#run.steps.length + 1}`;
  }

  /** Draws a new configuration. It usually adds or removes one server. */
  #change({ state }: Machine): readonly ServerId[] {
    const { servers, info } = this.#run;
    const random = this.#random;
    const isOdd = state === null || random.chance(ODD_CHANGE);
    if (isOdd)
      return Array.from({ length: random.int(0, servers.length) }, () => random.pick(servers));
    const members = configurationAt(state, lastIndex(state), info.initial).servers;
    const changed = random.pick(servers);
    return members.includes(changed)
      ? members.filter((server) => server !== changed)
      : [...members, changed];
  }
}
