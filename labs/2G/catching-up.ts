/** The steps of the scenarios in which a learner catches up, or does not (dissertation §4.2.1). */
import type { Setup, World } from '../../grader/index.ts';
import type { Bodies } from '../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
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

/** Goal: the leader promotes a learner whose responses take `delayMs`, while a command arrives every `everyMs`. */
export function mustPromoteUnderLoad(
  world: World,
  leader: ServerId,
  learner: ServerId,
  wanted: Bodies['Reconfigure'],
  { delayMs, everyMs } = { delayMs: 30, everyMs: 10 },
): void {
  world.network.linkWeather(learner, leader, { delay: [delayMs, delayMs] });
  const commandsPerRequest = Math.floor(100 / everyMs);
  let commands = 0;
  repeatUntil(world, `${leader} makes ${learner} a voter`, () => countsOn(world, leader, learner), {
    everyMs,
    withinMs: 10_000,
    action() {
      commands += 1;
      world.propose(leader, commands);
      if (commands % commandsPerRequest === 0) ask(world, leader, 'Reconfigure', wanted);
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
