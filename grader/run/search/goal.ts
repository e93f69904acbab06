/**
 * The goal of a liveness check. That check connects some servers and lets time pass. They must then follow one leader,
 * and usually apply a new command. This file tests whether they have, and acts as the client that sends the command.
 */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import { changesNoState, entryAt, lastIndex, lastTerm } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { Healing } from '../schedule.ts';

/** The time after which a leader gets a rejected command again, in microseconds. */
const RETRY = 100_000;
/** The time between two commands during the fault `load`, in milliseconds. Lab 2B demands 100 entries per second. */
export const LOAD_MS = 10;

/** Stands for the accepted command until there is one. No leader has this term. */
const NO_COMMAND = { term: -1, index: 0 };

interface GoalOptions extends Healing {
  /** The first configuration of the run. */
  readonly initial: readonly ServerId[];
}

/** All members of a group follow one leader, and apply the entries that {@link Healing.until} demands. */
export class Goal {
  readonly #cluster: Cluster;
  readonly #group: readonly Machine[];
  readonly #options: GoalOptions;
  /** The first command that the latest leader accepted. The group must apply this one, but not those after it. */
  #accepted = NO_COMMAND;
  #nextCommandAt = Number.NEGATIVE_INFINITY;
  /** A cache for `#membersOf`. Under load, a log gets too long to search for its configuration at each event. */
  #known: (Pick<ServerState, 'log' | 'snapshot'> & { servers: readonly ServerId[] }) | null = null;

  constructor(cluster: Cluster, group: readonly Machine[], options: GoalOptions) {
    this.#cluster = cluster;
    this.#group = group;
    this.#options = options;
  }

  /** True if the group has made the progress. It is called after each event, and also sends a command if one is due. */
  isReached(): boolean {
    const leader = leaderAmong(this.#group);
    if (leader === undefined) return false;
    if (this.#needsCommand(leader) || this.#hasLoad) this.#propose(leader);
    return !this.#needsCommand(leader) && this.#laggard(leader) === undefined;
  }

  /** Describes the progress that is missing, such as "there is still no leader". */
  missing(): string {
    const leader = leaderAmong(this.#group);
    if (leader === undefined || leader.state === null) return 'there is still no leader';
    const { until } = this.#options;
    const leads = `the leader ${nameOf(leader.id)}`;
    if (this.#needsCommand(leader)) return `${leads} still accepts no command`;
    const laggard = this.#laggard(leader) ?? leader;
    const { id, state } = laggard;
    const [applied, index] = [appliedBy(laggard), this.#dueIndex(leader.state)];
    if (applied >= index && until !== 'applied')
      return `${nameOf(id)} still does not follow ${leads}`;
    if (!this.#options.servers.includes(id))
      return `${leads} has neither applied entry ${index} nor stepped down`;
    const has = `its log ends at ${state === null ? 0 : lastIndex(state)}, and it has applied up to ${applied}`;
    return until === 'applied'
      ? `${nameOf(id)} has not applied the command that ${leads} accepted at index ${index}: ${has}`
      : `${nameOf(id)} has not applied entry ${index} of ${leads}: ${has}. It must catch up without a new command`;
  }

  get #hasLoad(): boolean {
    return this.#options.until === 'applied' && this.#options.despite?.includes('load') === true;
  }

  /** True if the goal needs a new command, and this leader has not accepted one in its term. */
  #needsCommand({ state }: Machine): boolean {
    return this.#options.until === 'applied' && this.#accepted.term !== state?.currentTerm;
  }

  #propose(leader: Machine): void {
    const { now, events } = this.#cluster;
    if (now < this.#nextCommandAt) return;
    // The number of events makes each command unique.
    const effects = this.#cluster.input(leader, { type: 'clientRequest', command: `h${events}` });
    const accepted = effects.find((effect) => effect.type === 'accepted');
    if (accepted !== undefined && this.#needsCommand(leader)) this.#accepted = accepted;
    if (this.#hasLoad) this.#nextCommandAt = now + LOAD_MS * 1000;
    else if (accepted === undefined) this.#nextCommandAt = now + RETRY;
  }

  /** The index up to which all members must apply. Entries of older terms may stay uncommitted (§5.4.2). */
  #dueIndex(leader: ServerState): number {
    if (this.#options.until !== 'caught-up') return this.#accepted.index;
    return lastTerm(leader) === leader.currentTerm ? lastIndex(leader) : leader.commitIndex;
  }

  /**
   * Returns the first server that should have caught up with the leader, but has not. Only connected members of the
   * leader's configuration must catch up.
   */
  #laggard({ id, state: leader }: Machine): Machine | undefined {
    if (leader === null) return undefined;
    const index = this.#dueIndex(leader);
    const isBehind = (one: Machine): boolean =>
      one.state?.currentTerm !== leader.currentTerm ||
      one.state.role === 'candidate' ||
      appliedBy(one) < index;
    const { servers: connected } = this.#options;
    // In labs 2F and 2G, the leader may be outside the connected servers, and may not reach them all. Then only the
    // leader itself must apply the command.
    if (!connected.includes(id)) return this.#group.find((one) => one.id === id && isBehind(one));
    const servers = this.#membersOf(leader);
    return this.#group.find(
      (one) => servers.includes(one.id) && connected.includes(one.id) && isBehind(one),
    );
  }

  #membersOf(leader: ServerState): readonly ServerId[] {
    const { log, snapshot } = leader;
    if (this.#known?.log !== log || this.#known.snapshot !== snapshot) {
      const { servers } = configurationAt(leader, lastIndex(leader), this.#options.initial);
      this.#known = { log, snapshot, servers };
    }
    return this.#known.servers;
  }
}

/** The running leader with the highest term. */
export function leaderAmong(machines: readonly Machine[]): Machine | undefined {
  let leader: Machine | undefined;
  let term = -1;
  for (const machine of machines) {
    const { booted, state } = machine;
    if (booted === null || state?.role !== 'leader' || state.currentTerm <= term) continue;
    leader = machine;
    term = state.currentTerm;
  }
  return leader;
}

/**
 * Returns the last index that a server's state machine has applied. A Raft may skip the effect `apply` for an entry
 * without a command, so such entries count if `lastApplied` has passed them.
 */
function appliedBy({ service, state }: Machine): number {
  let index = service?.index ?? 0;
  while (state !== null && index < state.lastApplied && changesNoState(entryAt(state, index + 1)))
    index += 1;
  return index;
}
