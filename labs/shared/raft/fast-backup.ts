/** The limits and steps with which labs 2C and 2D test fast backup (§5.3). */
import type { World } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';

/** The number of entries after the index where the logs start to differ. */
export const CONFLICTS = 120;

/**
 * The maximum number of rejected requests. It leaves room for requests that are in flight at the same time, even if
 * each is sent twice.
 */
export const REJECTIONS_MAX = 40;

/**
 * Counts the AppendEntries requests that a server rejects from now on, until it stores an entry of a newer term. The leader
 * has then found where the logs differ. Later rejections come from requests that overtake each other.
 */
export function countRejections(world: World, server: ServerId): () => number {
  const term = world.lastTerm(server);
  let rejections = 0;
  world.network.lose((message) => {
    const rejected = message.type === 'AppendEntriesResponse' && !message.success;
    if (rejected && message.from === server && world.lastTerm(server) <= term) rejections += 1;
    return false;
  });
  return () => rejections;
}

/** Sends many commands to a leader. */
export function proposeMany(world: World, leader: ServerId, name: string, count: number): void {
  for (let number = 1; number <= count; number += 1) world.propose(leader, `${name} ${number}`);
}
