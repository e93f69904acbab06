/**
 * Plays random runs of the correct Raft, with crashes, late messages, snapshots and changes of the cluster. A student's
 * invariant must hold in all their states, and they supply realistic inputs for the rules.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { Stream } from '../../sim/random.ts';
import { at, field, nameOf } from '../conformance/values.ts';
import { modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import {
  campaigns,
  changes,
  compacts,
  getsCommand,
  replicates,
  restarts,
  type ScriptedMove,
  SERVERS,
  sends,
} from './moves.ts';
import { SpecRun } from './spec-run.ts';
import type { Replacements, SpecStage } from './stage.ts';

const WALKS = 48;
/** The number of servers of each walk in turn. It is most often three. */
const CLUSTER_SIZES = [3, 3, 5, 3, 4, 3, 2, 5, 3, 3, 4, 1];
/** The most messages in the network. Beyond that, the oldest ones are lost. */
const IN_FLIGHT_MAX = 10;

/** Plays the walks, the shortest first. They are the same in every grading. */
export function walks(stage: SpecStage, replaced: Replacements): SpecRun[] {
  return Array.from({ length: WALKS }, (_, number) => {
    const random = new Stream(`walk ${number}`, 'scenario');
    const initial = SERVERS.slice(0, CLUSTER_SIZES[number % CLUSTER_SIZES.length]);
    const walker = new Walker(new SpecRun(stage, initial, replaced), random);
    const length = 60 + 3 * number;
    return walker.walk(length);
  });
}

class Walker {
  readonly #run: SpecRun;
  readonly #random: Stream;
  /**
   * The events from which the walk picks; each returns some moves. An event that is listed more often is more likely.
   */
  readonly #events: readonly (() => ScriptedMove[])[];

  constructor(run: SpecRun, random: Stream) {
    this.#run = run;
    this.#random = random;
    // Lists an event a random number of times, so that each walk has its own mix. A number below 1 leaves it out.
    const often = (least: number, most: number, event: () => ScriptedMove[]) =>
      Array.from({ length: random.int(least, most) }, () => event);
    this.#events = [
      ...often(1, 3, () => this.#election()),
      ...often(2, 4, () => this.#byLeader(getsCommand)),
      ...often(2, 5, () => this.#byLeader((leader) => this.#replication(leader))),
      ...often(0, 2, () => this.#byLeader((leader) => sends(leader, this.#pick(SERVERS)))),
      ...often(1, 4, () => this.#lateMessage()),
      ...often(0, 1, () => restarts(this.#pick(run.initial))),
      ...often(0, 3, () => compacts(this.#pick(SERVERS), random.int(0, 1))),
      ...often(-1, 2, () => this.#byLeader((leader) => changes(leader, this.#pick(SERVERS)))),
    ];
  }

  /** Plays events until the run has `length` moves. An event may add none, so their number is limited, too. */
  walk(length: number): SpecRun {
    const run = this.#run;
    for (let event = 0; event < length && run.moves.length < length; event += 1) {
      const drawMoves = this.#pick(this.#events);
      run.play(drawMoves());
      for (const old of run.network.slice(IN_FLIGHT_MAX).reverse()) {
        run.play([this.#moveOf('Lose', old)]);
      }
    }
    return run;
  }

  #election(): ScriptedMove[] {
    const hasNoop = this.#random.chance(0.2);
    return campaigns(this.#pick(SERVERS), ...this.#someServers()).map((move) => ({
      ...move,
      hasNoop,
    }));
  }

  #replication(leader: ServerId): ScriptedMove[] {
    const batch = this.#pick([0, 1, 2, 9, 9, 9]);
    return replicates(leader, ...this.#someServers()).map((move) => ({ ...move, batch }));
  }

  /** An event of one of the leaders, who may be deposed already; an election if there is none. */
  #byLeader(event: (leader: ServerId) => ScriptedMove[]): ScriptedMove[] {
    const roles = this.#run.variable('role');
    const leaders = SERVERS.filter((id) => nameOf(at(roles, modelValueOf(id))) === 'leader');
    return leaders.length === 0 ? this.#election() : event(this.#pick(leaders));
  }

  #lateMessage(): ScriptedMove[] {
    const { network } = this.#run;
    if (network.length === 0) return [];
    return [{ ...this.#moveOf('Handle', this.#pick(network)), isCopy: this.#random.chance(0.3) }];
  }

  /** The move that delivers or loses a given message of the network. */
  #moveOf(action: 'Handle' | 'Lose', message: Value): ScriptedMove {
    const [from, to] = [field(message, 'from'), field(message, 'to')];
    const age = this.#run.network
      .filter((other) => field(other, 'from') === from && field(other, 'to') === to)
      .indexOf(message);
    return { action, server: nameOf(to), peer: nameOf(from), age };
  }

  #someServers(): ServerId[] {
    return SERVERS.filter(() => this.#random.chance(0.6));
  }

  #pick<Item>(from: readonly Item[]): Item {
    return from[this.#random.int(0, from.length - 1)] as Item;
  }
}
