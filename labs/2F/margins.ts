/** Rounds and leases outlast one lost message, and work while commands never pause. */
import { hasName, type World } from '../../grader/index.ts';
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import { aLeader, QUIET } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { settled } from '../shared/extended/admin.ts';
import {
  defaults,
  isGrant,
  keepsLeading,
  mustStepDown,
  THREE_HEARTBEATS,
  THREE_TIMEOUTS,
} from '../shared/extended/steady.ts';
import { leaseLasts } from '../shared/extended/steady-rules.ts';
import { isAppend } from '../stage.ts';

/** The handout lets no round and no lease be shorter than 150 ms. */
const SILENCE_MS_MAX = 140;
const STEP_MS = 5;

export const margins = scenarios(defaults, {
  '2F.35': {
    name: 'one-lost-message',
    title: 'A lease and a round outlast one lost message',
    story: `One follower does not hear the leader, and keeps asking for pre-votes. The other loses every second heartbeat,
      and must grant none. Then the first one crashes, and every second response of the other is lost. The leader must
      stay. A message is only delayed if its loss would cause more than ${SILENCE_MS_MAX} ms of silence.`,
    points: 2,
    play(world) {
      const [leader, asker, follower] = settled(world);
      const requests = world.network.hold((m) => m.to === follower && hasName(m, 'PreVoteRequest'));
      const grants = world.network.hold((m) => m.from === follower && isGrant(m));
      world.network.cut(leader, asker);
      const request = world.expect(`${asker} asks for pre-votes`, () => requests.messages[0]);

      world.record(`the network loses every second request of ${leader} to ${follower}`);
      const isRequest = (m: Message): boolean => m.to === follower && isAppend(m);
      loseEverySecond(world, isRequest, QUIET, () => {
        requests.deliver(request, true);
        keepsLeading(world, leader, STEP_MS);
        if (grants.messages.length === 0) return;
        const seen = `${follower} granted a pre-vote, although it hears ${leader} at least every ${SILENCE_MS_MAX} ms`;
        world.breach(leaseLasts, seen, follower);
      });

      world.crash(asker);
      keepsLeading(world, leader, THREE_HEARTBEATS);
      world.record(`the network loses every second response of ${follower}`);
      const isResponse = (m: Message): boolean => m.type === 'AppendEntriesResponse';
      loseEverySecond(world, isResponse, THREE_TIMEOUTS, () =>
        keepsLeading(world, leader, STEP_MS),
      );
    },
  },
  '2F.37': {
    name: 'check-quorum-under-load',
    title: 'Check-quorum works while commands never pause',
    story: `From its election on, a leader gets a command every 10 ms, and a round trip takes longer than that. So no
      follower ever has the whole log. The leader must stay. Then it is partitioned, and must step down, although the
      commands keep arriving.`,
    points: 1,
    play(world) {
      world.network.weather({ delay: [8, 12] });
      const leader = aLeader(world);
      for (let ms = 0; ms < QUIET; ms += 10) {
        proposeTo(world, leader);
        // Until its first commit, a rival of the same election can still depose the leader.
        if (world.state(leader).commitIndex > 0) keepsLeading(world, leader, 10);
        else world.run(10);
        if (world.leader() !== leader) world.notReached(`${leader} is still the leader`);
      }
      world.network.isolate(leader);
      mustStepDown(world, leader, () => proposeTo(world, leader));
    },
  },
});

function proposeTo(world: World, leader: ServerId): void {
  world.propose(leader, Math.round(world.now));
}

/**
 * Loses every second matching message for this time. The lost message arrives after all if the next one is too late, so
 * that a Raft with slow heartbeats is not blamed.
 *
 * @param step - Lets {@link STEP_MS} pass.
 */
function loseEverySecond(
  world: World,
  which: (m: Message) => boolean,
  ms: number,
  step: () => void,
): void {
  const held = world.network.hold(which);
  const until = world.now + ms;
  const seen = new Set<Message>();
  let lost: Message | null = null;
  let heardAt: number | null = null;
  const deliver = (message: Message): void => {
    held.deliver(message);
    [lost, heardAt] = [null, world.now];
  };
  while (world.now < until) {
    step();
    for (const message of held.messages.filter((one) => !seen.has(one))) {
      seen.add(message);
      if (heardAt === null || lost !== null) deliver(message);
      else lost = message;
    }
    const isOverdue = heardAt !== null && world.now + STEP_MS > heardAt + SILENCE_MS_MAX;
    if (lost !== null && isOverdue) deliver(lost);
  }
  if (lost !== null) deliver(lost);
  held.drop();
}
