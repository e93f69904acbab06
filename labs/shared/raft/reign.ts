/** Servers that agree on a leader. */
import type { World } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';

/** The leader that some servers agree on, and its term. */
export interface Reign {
  readonly among: readonly ServerId[];
  readonly leader: ServerId;
  readonly term: number;
}

/** The leader of these servers, if all of them are in its term and all others are followers. */
export function agreement(world: World, among: readonly ServerId[] = world.servers): Reign | null {
  const leader = among.find((server) => world.state(server).role === 'leader');
  if (leader === undefined) return null;
  const term = world.state(leader).currentTerm;
  const agree = among.every((server) => {
    const { role, currentTerm } = world.state(server);
    return currentTerm === term && (role === 'follower' || server === leader);
  });
  return agree ? { among, leader, term } : null;
}

/** Goal: these servers agree on one leader for half a second without a break. */
export function settled(world: World, among: readonly ServerId[] = world.servers): Reign {
  const seen: { reign: Reign | null; since: number } = { reign: null, since: world.now };
  return world.expect(
    `the servers [${among.join(', ')}] have the same leader for half a second`,
    () => {
      const reign = agreement(world, among);
      const same = reign?.leader === seen.reign?.leader && reign?.term === seen.reign?.term;
      if (!same) Object.assign(seen, { reign, since: world.now });
      return reign !== null && world.now - seen.since >= 500 && reign;
    },
  );
}
