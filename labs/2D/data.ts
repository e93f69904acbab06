/** The data of a snapshot is any JSON value, and a server must not look into it. */

import {
  type StateMachine,
  sameJson,
  showValue,
  snapshotIndex,
  type World,
} from '../../grader/index.ts';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import { aLeader, cluster, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { JSON_KINDS, LONG_TEXT, WIDE_TEXT } from '../shared/extremes.ts';
import { mustCatchUpWithExtremes } from '../shared/raft/extreme-commands.ts';
import { ALL_HEARD, comes, DEADLINE, OFTEN } from '../stage.ts';

/** A service whose state is its last command. */
const register: StateMachine = {
  initial: 'nothing yet',
  apply: (_state, command) => ({ state: command, result: null }),
};

/** The states of the service. Most short strings are only parts of a state, because a round for each takes too long. */
const STATES: readonly Json[] = [...JSON_KINDS, '', 'null', WIDE_TEXT, LONG_TEXT];

/** Goal: a server has applied this index, and its state machine has this data. */
function mustHaveState(world: World, server: ServerId, index: number, data: Json): void {
  const what = `${server} restores the snapshot up to index ${index}, whose data is ${showValue(data)}`;
  const hasData = (): boolean => sameJson(world.service(server), data);
  world.expect(what, () => world.state(server).lastApplied >= index);
  if (comes(world, DEADLINE, hasData, OFTEN)) return;
  // A server that applies the next command to its old state also breaks the safety rule `apply-order`.
  world.agree('one more');
  world.expect(what, hasData, 0);
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'committed', 'applied', 'snapshotted', 'installed', 'restarted'],
  setup: (random) => ({ ...cluster(3)(random), service: { machine: register } }),
};

export const snapshotData = scenarios(defaults, {
  '2D.53': {
    name: 'any-data',
    title: 'A server takes, sends, installs and restores a snapshot, whatever its data is',
    story: `The state of this service is its last command: each kind of JSON value, such as 0 or an empty string, and
      then strings of up to 68,000 characters. Each time, a follower is down while the others take a snapshot. It gets
      that snapshot, and restarts from it. A server that takes empty data for a missing snapshot keeps an old state. A
      leader that limits the size of its messages never sends the last snapshot. At last, a follower misses long and
      short commands after the snapshot, and catches up.`,
    play(world) {
      for (const data of STATES) {
        const behind = world.random.pick(without(world, aLeader(world)));
        world.crash(behind);
        const index = world.agree(data);
        for (const server of without(world, behind)) {
          world.takeSnapshot(server, index);
          world.expect(
            `${server} takes a snapshot whose data is ${showValue(data)}`,
            () => snapshotIndex(world.state(server)) >= index,
          );
        }
        world.run(ALL_HEARD); // No request with the entry is on its way any more.
        // The first start needs the leader's snapshot, and the second has it on the disk.
        for (let starts = 1; starts <= 2; starts += 1) {
          world.restart(behind);
          mustHaveState(world, behind, index, data);
        }
      }
      mustCatchUpWithExtremes(world);
    },
  },
});
