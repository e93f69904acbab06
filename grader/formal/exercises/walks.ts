/** Random runs of the correct Raft, with crashes, late messages, snapshots and changes of the cluster. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { Stream } from '../../sim/random.ts';
import { at, field, nameOf } from '../conformance/values.ts';
import { modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import {
  changes,
  compacts,
  copies,
  isAsked,
  restarts,
  type ScriptedMove,
  SERVERS,
  sends,
  stands,
} from './moves.ts';
import { SpecRun } from './spec-run.ts';
import type { Replacements, SpecStage } from './stage.ts';

const WALKS = 48;
/** Older messages are lost. */
const IN_FLIGHT_MAX = 10;

/** Plays the walks, the shortest first. They are the same in every grading. */
export function walks(stage: SpecStage, replaced: Replacements): SpecRun[] {
  return Array.from({ length: WALKS }, (_, number) => {
    const random = new Stream(`walk ${number}`, 'scenario');
    const initial = SERVERS.slice(0, [3, 3, 5, 3, 4, 3, 2, 5, 3, 3, 4, 1][number % 12]);
    const walker = new Walker(new SpecRun(stage, initial, replaced), random);
    return walker.walk(60 + 3 * number);
  });
}

class Walker {
  readonly #run: SpecRun;
  readonly #random: Stream;
  /** The kinds of events. Each walk favours others, by listing them more often. */
  readonly #events: readonly (() => ScriptedMove[])[];

  constructor(run: SpecRun, random: Stream) {
    this.#run = run;
    this.#random = random;
    const often = (least: number, most: number, event: () => ScriptedMove[]) =>
      Array.from({ length: random.int(least, most) }, () => event);
    this.#events = [
      ...often(1, 3, () => this.#election()),
      ...often(2, 4, () => this.#led(isAsked)),
      ...often(2, 5, () => this.#led((leader) => this.#replication(leader))),
      ...often(0, 2, () => this.#led((leader) => sends(leader, this.#pick(SERVERS)))),
      ...often(1, 4, () => this.#lateMessage()),
      ...often(0, 1, () => restarts(this.#pick(run.initial))),
      ...often(0, 3, () => compacts(this.#pick(SERVERS), random.int(0, 1))),
      ...often(-1, 2, () => this.#led((leader) => changes(leader, this.#pick(SERVERS)))),
    ];
  }

  walk(length: number): SpecRun {
    const run = this.#run;
    for (let event = 0; event < length && run.moves.length < length; event += 1) {
      run.play(this.#pick(this.#events)());
      for (const old of run.network.slice(IN_FLIGHT_MAX).reverse()) {
        run.play([this.#moveOf('Lose', old)]);
      }
    }
    return run;
  }

  #election(): ScriptedMove[] {
    const hasNoop = this.#random.chance(0.2);
    return stands(this.#pick(SERVERS), ...this.#some()).map((move) => ({ ...move, hasNoop }));
  }

  #replication(leader: ServerId): ScriptedMove[] {
    const batch = this.#pick([0, 1, 2, 9, 9, 9]);
    return copies(leader, ...this.#some()).map((move) => ({ ...move, batch }));
  }

  /** An event of one of the leaders, who may be deposed already; an election if there is none. */
  #led(event: (leader: ServerId) => ScriptedMove[]): ScriptedMove[] {
    const roles = this.#run.variable('role');
    const leaders = SERVERS.filter((id) => nameOf(at(roles, modelValueOf(id))) === 'leader');
    return leaders.length === 0 ? this.#election() : event(this.#pick(leaders));
  }

  #lateMessage(): ScriptedMove[] {
    const { network } = this.#run;
    if (network.length === 0) return [];
    return [{ ...this.#moveOf('Handle', this.#pick(network)), isCopy: this.#random.chance(0.3) }];
  }

  #moveOf(action: 'Handle' | 'Lose', message: Value): ScriptedMove {
    const [from, to] = [field(message, 'from'), field(message, 'to')];
    const age = this.#run.network
      .filter((other) => field(other, 'from') === from && field(other, 'to') === to)
      .indexOf(message);
    return { action, server: nameOf(to), peer: nameOf(from), age };
  }

  #some(): ServerId[] {
    return SERVERS.filter(() => this.#random.chance(0.6));
  }

  #pick<Item>(from: readonly Item[]): Item {
    return from[this.#random.int(0, from.length - 1)] as Item;
  }
}
