/** The steps of the scenarios in which a learner catches up, or does not (dissertation §4.2.1). */
import type { Setup, World } from '../../grader/index.ts';
import type { Bodies } from '../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Tuple } from '../clusters.ts';
import { administered, ask } from '../shared/extended/admin.ts';
import { THREE_HEARTBEATS } from '../shared/extended/steady.ts';
import { countsOn, repeatUntil } from '../shared/extended/voters.ts';
import { journal } from '../shared/store/journal.ts';
import { learnerCatchesUp } from './rules.ts';

/** A cluster without snapshots, so that a learner can get a part of the log. */
export function withLongLogs(): Setup {
  return { ...administered(3, 2)(), service: { machine: journal, snapshotEvery: 1_000 } };
}

/** A learner gets only the entries before this index. */
export function loseEntry(world: World, learner: ServerId, index: number): void {
  world.record(`the network loses all requests that would give ${learner} entry ${index}`);
  world.network.lose((m) => {
    if (m.to !== learner) return false;
    if (m.type === 'InstallSnapshotRequest') return m.snapshot.lastIncludedIndex >= index;
    return (
      m.type === 'AppendEntriesRequest' &&
      m.prevLogIndex <= world.lastIndex(learner) &&
      m.prevLogIndex + m.entries.length >= index
    );
  });
}

/** Goal: the leader `a` promotes `d`, whose responses take 30 ms, while a command arrives every 10 ms. */
export function mustPromoteUnderLoad(world: World, [a, b, c, d, e]: Tuple<ServerId, 5>): void {
  world.network.linkWeather(d, a, { delay: [30, 30] });
  let commands = 0;
  repeatUntil(world, `${a} makes ${d} a voter`, () => countsOn(world, a, d), {
    everyMs: 10,
    withinMs: 10_000,
    action() {
      commands += 1;
      world.propose(a, commands);
      if (commands % 10 === 0)
        ask(world, a, 'Reconfigure', { voters: [a, b, c, d], learners: [e] });
    },
  });
}

/** Rule: the leader does not get the wanted voters, although the administrator asks every 10 ms. */
export function keepsWaiting(
  world: World,
  leader: ServerId,
  wanted: Bodies['Reconfigure'],
  seen: string,
): void {
  for (let ms = 0; ms < THREE_HEARTBEATS; ms += 10) {
    ask(world, leader, 'Reconfigure', wanted);
    world.watch(10, learnerCatchesUp, () =>
      wanted.voters.every((one) => countsOn(world, leader, one)) ? seen : null,
    );
  }
}
