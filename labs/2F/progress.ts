/** A connected majority makes progress, whichever other links work and whatever its members have missed. */
import type { ServerId } from '../../skeleton/contract/index.ts';
import { inTurns } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { administered, real, settled } from '../shared/extended/admin.ts';
import {
  MISSED_CHANGE_SEEDS,
  MISSED_CHANGE_STORY,
  mustDoWithAbsent,
} from '../shared/extended/missed-change.ts';
import { defaults, mustStepDown } from '../shared/extended/steady.ts';
import { leaderAmong, mustAccept, mustApply, mustChange } from '../shared/raft/changes.ts';

export const progress = scenarios(
  { ...defaults, points: 2 },
  {
    '2F.28': {
      name: 'one-way-links',
      title: 'A request for a pre-vote does not count in check-quorum',
      story: `The leader reaches only one follower, and hears only the others. They keep asking for pre-votes, which that
      follower denies. The leader must step down, so that the followers can go on.`,
      setup: (_, seed) => administered(inTurns([3, 5, 4], seed))(),
      play(world) {
        const [leader, reached] = settled(world);
        const followers = real(world).filter((server) => server !== leader);
        world.network.cut(reached, leader);
        for (const one of followers) if (one !== reached) world.network.cut(leader, one);
        mustStepDown(world, leader);
        mustApply(world, followers, 'second');
      },
    },
    '2F.29': {
      name: 'member-missed-a-change',
      title: 'A majority can rely on a member that has missed a change',
      story: `A cluster grows to five while one server is partitioned. That server does not know the next candidate. It is
      an old member, or has no configuration, or believes that it was removed. ${MISSED_CHANGE_STORY}`,
      seeds: MISSED_CHANGE_SEEDS,
      setup: administered(3, 2),
      play(world) {
        const servers = settled(world);
        const [a, b, c, d, e] = servers;
        const absent = inTurns([c, e, a], world.seed);
        let members: readonly ServerId[] = absent === a ? [b, c] : [a, b, c];
        if (absent === a) mustChange(world, [a, b, c], members);
        if (absent === c) world.network.isolate(c);
        // A leader may let a new server catch up first, so the partition begins only with the entry that adds it.
        for (const added of servers.filter((one) => one !== absent && !members.includes(one))) {
          mustChange(
            world,
            members.filter((one) => one !== absent),
            [...members, added],
          );
          members = [...members, added];
        }
        if (absent !== c) {
          mustAccept(
            world,
            world.expect('there is a leader', () => leaderAmong(world, members)),
            servers,
          );
          world.network.isolate(absent);
        }
        mustDoWithAbsent(world, absent, d);
      },
    },
  },
);
