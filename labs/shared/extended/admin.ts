/** The administrator of labs 2F and 2G: a puppet outside the cluster, which sends `Custom` messages. */
import {
  ADMINISTRATOR,
  entryAt,
  lastIndex,
  type Setup,
  snapshotIndex,
  type World,
} from '../../../grader/index.ts';
import type { Bodies, Configuration } from '../../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { accepts, type Tuple, without } from '../../clusters.ts';
import { leaderAmong, show } from '../raft/changes.ts';
import { journal } from '../store/journal.ts';

/** A cluster with an administrator, and with servers that wait to be added. */
export function administered(members: number, waiting = 0): () => Setup {
  const servers = Array.from({ length: members + waiting }, (_, n) => `s${n + 1}`);
  const initial = servers.slice(0, members);
  const service = { machine: journal, snapshotEvery: 4 };
  return () => ({
    servers: [...servers, ADMINISTRATOR],
    puppets: [ADMINISTRATOR],
    initial,
    service,
  });
}

/** Sends a request of the administrator. It reaches even a partitioned server. */
export function ask<N extends keyof Bodies>(
  world: World,
  to: ServerId,
  name: N,
  body: Bodies[N],
): void {
  if (!world.network.linked(ADMINISTRATOR, to)) world.network.mend(ADMINISTRATOR, to);
  world.puppet(ADMINISTRATOR).send({ type: 'Custom', to, term: 0, name, body });
}

/** The servers that run the submission. */
export function real(world: World): readonly ServerId[] {
  return without(world, ADMINISTRATOR);
}

/** Set-up: a leader has committed a command. Returns it, and then up to four other servers in their order. */
export function settled(world: World): Tuple<ServerId, 5> {
  const current = (): ServerId | undefined => leaderAmong(world, real(world));
  world.expect('there is a leader', current);
  world.run(200);
  const leader = world.expect('there is a leader', current);
  const { index } = accepts(world, leader, 'first');
  world.reach(`${leader} commits a command`, () => world.state(leader).commitIndex >= index);
  world.run(world.random.int(200, 600));
  if (current() !== leader) world.notReached(`${leader} is still the leader`);
  const [b = '', c = '', d = '', e = ''] = without(world, ADMINISTRATOR, leader);
  return [leader, b, c, d, e];
}

export function newest(world: World, server: ServerId): Configuration | null {
  const state = world.state(server);
  for (let index = lastIndex(state); index > snapshotIndex(state); index -= 1) {
    const payload = entryAt(state, index)?.payload;
    if (payload?.kind === 'config') return payload;
  }
  return state.snapshot;
}

/** Goal: the administrator repeats a request until all wanted voters have applied its result. */
export function mustReach(world: World, wanted: Bodies['Reconfigure']): void {
  const has = (server: ServerId) => {
    const c = newest(world, server);
    return (
      c?.servers.length === wanted.voters.length + wanted.learners.length &&
      `${(c.voters?.flat() ?? c.servers).toSorted()}` === `${wanted.voters.toSorted()}` &&
      world.state(server).lastApplied === world.lastIndex(server)
    );
  };
  for (let tries = 0; tries < 300 && !wanted.voters.every(has); tries += 1) {
    const leader = leaderAmong(world, real(world));
    if (leader !== undefined) ask(world, leader, 'Reconfigure', wanted);
    world.run(100);
  }
  const what = `the voters ${show(wanted.voters)} apply their configuration with the learners ${show(wanted.learners)}`;
  world.expect(`${what} within 30 s`, () => wanted.voters.every(has), 0);
}
