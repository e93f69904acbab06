/** Disks that are busy all the time, or stall for long. */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { accepts, aLeader, cluster, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { ALL_HEARD, DEADLINE } from '../stage.ts';
import { atRest, expectApplied, stall, WRITE_MS_MAX, writesTake } from './stage.ts';

const COMMANDS = 135;
const MISSED = 40;
const STALL_MS = 3_000;
/** Time for the commands of both stalls, at far less than the speed that lab 2B requires. */
const CATCH_UP_MS = 20_000;

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 2,
  seeds: 3,
  sometimes: ['applied'],
  setup: cluster(3),
};

export const load = scenarios(defaults, {
  '2H.15': {
    name: 'long-stalls',
    title: 'A disk can stall for any time, and for any number of commands',
    story: `The disk of a follower stalls, and the other follower crashes. A command needs the stalled disk, which goes on
      after ${STALL_MS / 1_000} s. Only then must the command be committed. In a second stall, the other two servers first
      commit ${COMMANDS} commands. Afterwards the disk of the leader stalls in the same two ways. At last, both
      followers miss ${MISSED} commands. One returns, and must store them without another command.`,
    kind: 'safety',
    play(world) {
      atRest(world);
      for (const role of ['follower', 'leader'] as const) {
        mustOutlastStall(world, role, { commands: 0, ms: STALL_MS });
        mustOutlastStall(world, role, { commands: COMMANDS, ms: 200 });
      }
      mustStoreOneBatch(world);
    },
  },
  '2H.16': {
    name: 'disks-never-idle',
    title: 'A leader commits although no disk is ever idle',
    story: `One follower is down. A write takes ${WRITE_MS_MAX} ms, and a command arrives every 10 ms. So each server has a
      new change before its write is done. The leader must apply a command while the others keep arriving.`,
    play(world) {
      const [leader, , other] = atRest(world);
      world.crash(other);
      writesTake(world, WRITE_MS_MAX);
      const proposeOne = (): void => {
        accepts(world, leader, Math.round(world.now));
        world.run(10);
      };
      for (let n = 0; n < 10; n += 1) proposeOne();
      const proposal = accepts(world, leader, 'under load');
      const isApplied = (): boolean => world.state(leader).lastApplied >= proposal.index;
      for (const until = world.now + DEADLINE; !isApplied() && world.now < until;) proposeOne();
      const what = `${leader} applies index ${proposal.index} within ${DEADLINE / 1_000} s, while commands keep arriving`;
      world.expect(what, isApplied, 0);
      expectApplied(world, leader, accepts(world, leader, 'at last'));
    },
  },
});

/**
 * Goal: the cluster commits again after a stall of a follower's or the leader's disk.
 *
 * The third server stays up for most commands. With hundreds of uncommitted entries, a correct Raft that counts each of
 * them in each step would exceed the budget of a run.
 */
function mustOutlastStall(
  world: World,
  role: 'follower' | 'leader',
  { commands, ms }: { readonly commands: number; readonly ms: number },
): void {
  const leader = aLeader(world);
  const { currentTerm } = world.state(leader);
  const [follower, third] = take(2, without(world, leader));
  const server = role === 'leader' ? leader : follower;
  const disk = stall(world, server);
  for (let n = 1; n <= commands; n += 1) {
    world.propose(leader, n);
    world.run(10);
  }
  world.run(50);
  world.crash(third);
  world.propose(leader, `needs ${server}`);
  world.run(ms);
  disk.release();
  mustApplyLog(world, leader, currentTerm);
  world.restart(third);
  world.agree(`after the stall of ${server}`, { withinMs: CATCH_UP_MS });
}

/** Goal: the only follower that is up stores the commands that it has missed, although no other one follows. */
function mustStoreOneBatch(world: World): void {
  const leader = aLeader(world);
  const { currentTerm } = world.state(leader);
  const [follower, third] = take(2, without(world, leader));
  for (const server of [follower, third]) world.crash(server);
  for (let n = 1; n <= MISSED; n += 1) world.propose(leader, n);
  world.run(ALL_HEARD);
  world.restart(follower);
  mustApplyLog(world, leader, currentTerm);
}

/** Goal: the leader of this term applies its log without another command, unless it is deposed. */
function mustApplyLog(world: World, leader: ServerId, term: number): void {
  const index = world.lastIndex(leader);
  const isDone = (): boolean => {
    const { role, currentTerm, lastApplied } = world.state(leader);
    return role !== 'leader' || currentTerm > term || lastApplied >= index;
  };
  world.expect(`${leader} applies index ${index}`, isDone, CATCH_UP_MS);
}
