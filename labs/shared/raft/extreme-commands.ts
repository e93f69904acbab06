/** Steps that give a cluster of real servers the commands of `extremes.ts`. */
import type { World } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { aLeader, without } from '../../clusters.ts';
import { LONG_AND_SHORT, SHORT_VALUES } from '../extremes.ts';

/**
 * Proposes commands of every kind at once: empty and unusual values of JSON, and then long and short strings in turn.
 * The longest has 68,000 characters.
 */
export function proposeExtremes(world: World, server: ServerId): void {
  // The long commands come last, because a leader may resend all unacknowledged entries with each new one.
  const commands = [...world.random.shuffle(SHORT_VALUES), ...LONG_AND_SHORT];
  for (const command of commands) world.propose(server, command);
}

/** Goal: a partitioned follower misses commands of every kind, long and short ones in turn, and then gets them all. */
export function mustCatchUpWithExtremes(world: World): void {
  const behind = world.random.pick(without(world, aLeader(world)));
  world.network.isolate(behind);
  proposeExtremes(world, aLeader(world));
  world.agree(`without ${behind}`, { count: world.servers.length - 1 });
  world.network.rejoin(behind);
  world.agree(`with ${behind}`);
}
