/**
 * The parts of a random walk that only labs 2F and 2G need. One is the administrator, who asks servers for a leadership
 * transfer or a new configuration. The other is a shortcut through a pre-vote, so that leaders still change often.
 */
import type { Bodies } from '../../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Machine } from '../../sim/machine.ts';
import type { Stream } from '../../sim/random.ts';
import { ADMINISTRATOR, type AdminRequest, requestTo } from '../../trace/administrator.ts';
import { emptyDisk, lastIndex } from '../../trace/log.ts';
import type { SentMessage } from '../in-flight.ts';
import type { NextStep, SearchRun } from './search-run.ts';

/** The probability that the target of a transfer does not exist. */
const UNKNOWN = 0.05;
/** The probability that the administrator repeats its last request for a configuration (`Reconfigure`). */
const REPEAT = 0.5;
/** The probability that a new configuration has only servers of the current one, so that none must catch up first. */
const PRESENT = 0.6;
/** One of these is drawn as the probability that a server becomes a voter, and another one for the learners. */
const SHARES = [0, 0.5, 0.5, 1];

/** An input of a walk: the administrator sends a request, which arrives at once. It can arrive again later. */
export interface Asking {
  readonly does: 'ask';
  readonly server: ServerId;
  readonly request: AdminRequest;
  readonly crashAfter?: number;
}

export class RandomAdministrator {
  readonly #run: SearchRun;
  readonly #random: Stream;
  /** The configuration of the last `Reconfigure`. */
  #wanted: Bodies['Reconfigure'] | null = null;

  constructor(run: SearchRun, random: Stream) {
    this.#run = run;
    this.#random = random;
  }

  /** Draws a request. The target of a transfer may be the receiver itself, a learner, or no member at all. */
  draw(name: AdminRequest['name'], receiver: Machine): AdminRequest {
    const random = this.#random;
    if (name === 'TransferLeadership') {
      const to = random.chance(UNKNOWN) ? 'unknown' : random.pick(this.#run.servers);
      return { name, body: { to } };
    }
    if (this.#wanted === null || !random.chance(REPEAT))
      this.#wanted = this.#drawConfiguration(receiver);
    return { name, body: this.#wanted };
  }

  /** Sends a request and delivers it. Returns the messages that it caused. */
  ask({ server, request, ...step }: Asking): SentMessage[] {
    const run = this.#run;
    run.take({ does: 'say', message: requestTo(server, request) });
    const sent = run.fresh().find(({ origin }) => origin.from === ADMINISTRATOR);
    if (sent !== undefined) run.take({ ...step, does: 'deliver', message: sent.origin });
    return run.fresh();
  }

  #drawConfiguration({ id, state }: Machine): Bodies['Reconfigure'] {
    const { servers, info } = this.#run;
    const random = this.#random;
    const log = state ?? emptyDisk;
    const present = configurationAt(log, lastIndex(log), info.initial).servers;
    const eligible = random.chance(PRESENT) ? present : servers;
    const [first = id, ...others] = random.shuffle(eligible);
    const drawSome = (all: readonly ServerId[]): readonly ServerId[] => {
      const share = random.pick(SHARES);
      return all.filter(() => random.chance(share));
    };
    // A configuration needs at least one voter.
    const voters = [first, ...drawSome(others)];
    return { voters, learners: drawSome(others.filter((server) => !voters.includes(server))) };
  }
}

/**
 * Lets a server time out so that its pre-vote can succeed. A follower denies pre-votes during its lease, which is the
 * time after it has heard from a leader. So this first ends the leases of the other followers. Then it takes the
 * timeout, and delivers the requests and the responses of the pre-vote.
 *
 * Random steps rarely do all that, so the first leader would stay for the whole walk.
 *
 * @returns The other messages that were sent since the timeout. They have not arrived.
 */
export function throughPreVote(
  run: SearchRun,
  timeout: NextStep & { readonly server: ServerId },
): SentMessage[] {
  for (const { id: server, state } of run.machines) {
    if (server === timeout.server || state?.role !== 'follower' || state.leaderId === null)
      continue;
    // A Raft may end a lease with either timer.
    const hasFired = run.take({ does: 'heartbeatTimeout', server });
    if (!hasFired) run.take({ does: 'electionTimeout', server });
  }
  // Drops the messages that those timeouts caused.
  run.fresh();
  run.take(timeout);
  const others: SentMessage[] = [];
  for (const name of ['PreVoteRequest', 'PreVoteResponse']) {
    for (const sent of run.fresh()) {
      const { message, origin } = sent;
      if (message.type === 'Custom' && message.name === name)
        run.take({ does: 'deliver', message: origin });
      else others.push(sent);
    }
  }
  return [...others, ...run.fresh()];
}
