/** A step for scenarios that crash a leader after it has accepted an entry. */
import { lastIndex, type World } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { comes } from '../../stage.ts';

/**
 * Waits until a leader has an entry on its disk. Returns false if it does not store the entry in time, which is allowed
 * until its own copy counts toward a majority.
 */
export function waitForDisk(
  world: World,
  leader: ServerId,
  index: number,
  withinMs = 1_000,
): boolean {
  return comes(world, withinMs, () => {
    const disk = world.disk(leader);
    return disk !== null && lastIndex(disk) >= index;
  });
}
