/** Notices that arrive late and again, at a busy disk and at an idle one. */
import { isStored, type World } from '../../grader/index.ts';
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import { accepts } from '../clusters.ts';
import { expectApplied, stall } from './stage.ts';

/** Delivers the kept notices of a server again: from the oldest to the newest, and then back. */
type NoticeRepeater = (server: ServerId) => void;

/**
 * Rule: an old notice finishes no write in flight. Goal: it undoes no finished write. Only the leader and this follower
 * are up, so each command needs both disks.
 */
export function mustIgnoreOldNotices(world: World, leader: ServerId, follower: ServerId): void {
  const repeatNotices = keepNotices(world, leader);
  for (const server of [follower, leader]) {
    const disk = stall(world, server);
    const proposal = accepts(world, leader, `while ${server} is busy`);
    world.run(30);
    repeatNotices(server);
    world.run(30);
    disk.release();
    expectApplied(world, leader, proposal);
  }

  // The leader must ask again for this entry, and no new write makes up for a notice that a server has forgotten.
  world.record('the network loses all acknowledgements');
  const repair = world.network.lose((m) => m.type === 'AppendEntriesResponse');
  const proposal = accepts(world, leader, 'before the disks are idle');
  world.run(60);
  for (const server of [follower, leader]) repeatNotices(server);
  repair();
  expectApplied(world, leader, proposal);
  expectApplied(world, leader, accepts(world, leader, 'at last'));
}

/** Goal: the leader applies some commands. Notices that are due together arrive newest first, and a copy of each is kept. */
function keepNotices(world: World, leader: ServerId): NoticeRepeater {
  let isKeeping = true;
  const kept = world.network.hold((m) => isKeeping && isStored(m));
  const deliver = (notices: readonly Message[]): void => {
    for (const notice of notices) kept.deliver(notice, true);
  };
  let delivered = 0;
  const finishWrites = (): void => {
    const due = kept.messages.slice(delivered);
    delivered += due.length;
    deliver(due.toReversed());
  };
  for (let round = 1; round <= 3; round += 1) {
    for (const n of [1, 2]) accepts(world, leader, `${round}.${n}`);
    for (let ms = 0; ms < 30; ms += 10) {
      world.run(10);
      finishWrites();
    }
  }
  isKeeping = false;
  finishWrites();
  expectApplied(world, leader, accepts(world, leader, 'after the kept notices'));

  return (server) => {
    world.record(`old notices of ${server} arrive again`);
    const notices = kept.messages.filter(({ to }) => to === server);
    deliver([...notices, ...notices.toReversed()]);
  };
}
