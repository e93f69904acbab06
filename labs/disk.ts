/** A step for scenarios that crash a leader after it has accepted an entry. */
import { lastIndex, type World } from '../grader/index.ts';
import type { ServerId } from '../skeleton/contract/index.ts';
import { comes } from './stage.ts';

/** Waits up to a second until a leader has an entry on its disk. It need not store the entry when it accepts it. */
export function waitForDisk(world: World, leader: ServerId, index: number): void {
  comes(world, 1_000, () => {
    const disk = world.disk(leader);
    return disk !== null && lastIndex(disk) >= index;
  });
}
