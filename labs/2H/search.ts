/** The search of lab 2H, and a random run with timers. */
import { type Feature, type Scenario, searchOf, type World } from '../../grader/index.ts';
import { anyCluster, downServers } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { EVERY_TENTH } from '../shared/store/journal.ts';
import { stall, WRITE_MS_MAX, writesTake } from './stage.ts';

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 20,
  seeds: 1,
  sometimes: ['applied'],
  setup: (random) => ({ ...anyCluster(3, 5)(random), service: EVERY_TENTH }),
};

export function search(features: readonly Feature[]): readonly Scenario[] {
  return scenarios(defaults, {
    '2H.9': {
      name: 'search',
      title: 'A search finds no run that breaks a rule or stalls the cluster',
      story: `The search of lab 2E, with notices that are late, repeated or left out. A long random run with timers
        follows, in which disks are unequal and stall.`,
      search: searchOf({ features, steps: 45_000 }),
      play(world) {
        for (let round = 1; round <= 30; round += 1) playFault(world, round);
        world.agree('at last');
      },
    },
  });
}

function playFault(world: World, round: number): void {
  const { random, network, servers } = world;
  const any = (): string =>
    random.pick([world.leader() ?? random.pick(servers), random.pick(servers)]);
  for (const server of servers) writesTake(world, random.pick([1, 5, WRITE_MS_MAX]), [server]);
  const disk = stall(world, any());
  for (let n = random.int(0, 8); n > 0; n -= 1) {
    world.propose(world.leader() ?? any(), `${round}.${n}`);
    world.run(random.int(0, 20));
  }
  if (random.chance(0.5)) world.crash(any());
  else network.isolate(any());
  world.run(random.int(0, 400));
  disk.release();
  world.run(random.int(0, 400));
  network.heal();
  for (const server of downServers(world)) world.restart(server);
}
