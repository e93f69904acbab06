/**
 * One random run of the search, called a walk. It plays a few moves, which inject faults, with ordinary work between
 * them. Then it checks that all calls end, and reads every key.
 */
import type { ServiceWorld } from '../scenario.ts';
import { readEveryKey } from './ending.ts';
import { echo } from './faults.ts';
import { Flow } from './flow.ts';
import { SERVICE_MOVES, type ServiceMove } from './moves.ts';
import type { ServiceProfile } from './profile.ts';

/** The most steps between two moves. Short gaps put a fault into the middle of an operation. */
const GAPS = [0, 2, 4, 8, 16];

export function playWalk(world: ServiceWorld, profile: ServiceProfile): void {
  const { random } = world;
  const flow = new Flow(world, profile);
  const moves = drawMoves(flow);
  const isReplicated = profile.features.includes('replication');
  if (!isReplicated || random.chance(0.9)) flow.elect(random.shuffle(world.servers));
  // Most walks begin with clients that have a session and know the leader.
  for (const client of flow.clients) {
    if (random.chance(0.6) && flow.call(client, flow.operations.write())) flow.serve(client);
  }
  for (let left = random.int(2, 12); left > 0; left--) {
    flow.obstacles.nextMove();
    random.pick(moves).play(flow);
    for (let steps = random.int(0, random.pick(GAPS)); steps > 0; steps--) flow.step();
  }
  flow.obstacles.endAll();
  end(flow);
}

/**
 * Chooses a random subset of the moves for this walk. Each is repeated in the list in proportion to its weight. The
 * moves of the lab's newest feature are twice as likely to be chosen, and have twice the weight.
 */
function drawMoves({ random, profile: { features } }: Flow): readonly ServiceMove[] {
  const fair = SERVICE_MOVES.filter(({ needs }) => needs === undefined || features.includes(needs));
  const share = random.pick([0.3, 0.6, 1]);
  const moves = fair.flatMap((move) => {
    const emphasis = move.needs !== undefined && move.needs === features.at(-1) ? 2 : 1;
    // Weights are multiples of 0.5, so twice a weight is a whole number.
    const copies = random.chance(share * emphasis) ? 2 * move.weight * emphasis : 0;
    return Array.from({ length: copies }, () => move);
  });
  return moves.length > 0 ? moves : fair;
}

/** A bare majority must finish the open calls. Then each client must still work, and old packets must do no harm. */
function end(flow: Flow): void {
  const { world, random } = flow;
  const majority = random.shuffle(world.servers).slice(0, Math.floor(world.servers.length / 2) + 1);
  world.take(random.chance(0.5) ? { does: 'heal', servers: majority } : { does: 'heal' });
  for (const client of flow.clients) if (random.chance(0.5)) flow.call(client);
  world.take({ does: 'heal' });
  for (const server of flow.leaders()) echo(flow, server);
  // A server that leads again may still have requests from its earlier term.
  if (flow.profile.features.includes('replication') && random.chance(0.5)) {
    flow.elect(random.shuffle(world.servers));
    flow.call(random.pick(flow.clients), flow.operations.write());
  }
  readEveryKey(world, flow.profile.mix.keys);
}
