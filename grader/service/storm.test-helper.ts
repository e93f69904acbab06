/** For tests of the engine: the reference service, changes to it, and a run with every kind of fault. */
import { client, service } from '../../reference/kv.ts';
import type { Client, Service } from '../../skeleton/contract/service.ts';
import { playWith, serviceRunOf } from './play.ts';
import type { ServiceOptions, ServiceResult, ServiceWorld } from './scenario.ts';
import type { ServiceSubject } from './subject.ts';

export const correct = { service: service as Service, client: client as unknown as Client };

/** The reference with some handlers replaced. */
export function referenceWith(
  ofService: Partial<Service> = {},
  ofClient: Partial<Client> = {},
): ServiceSubject {
  const handlers = {
    service: { ...correct.service, ...ofService },
    client: { ...correct.client, ...ofClient },
  };
  return {
    boot: () => ({ ...handlers, beginCall: () => 0, endCall: () => {} }),
    explain: (thrown) => ({
      kind: 'exception',
      name: 'Error',
      message: String(thrown),
      where: null,
    }),
  };
}

/** Plays on three servers. Odd seeds have no-ops. */
export function playOnThree(
  options: ServiceOptions,
  seed: number,
  drive: (world: ServiceWorld) => void,
): ServiceResult {
  const setup = {
    servers: ['s1', 's2', 's3'],
    hasNoops: seed % 2 === 1,
    limits: { sessions: 4, logEntries: 5 },
  };
  return playWith(options, serviceRunOf({ scenario: 'storm', seed, attempt: 1 }, setup), drive);
}

export function storm(world: ServiceWorld): void {
  const { random, servers } = world;
  world.weather({ loss: 0.1, duplicate: 0.1, late: 0.05 });
  for (let turn = 1; turn <= 60; turn++) {
    const [key, server] = [random.pick(['x', 'y']), random.pick(servers)];
    const operation = random.chance(0.4)
      ? ({ type: 'get', key } as const)
      : ({ type: 'append', key, value: `${turn},` } as const);
    world.take({ does: 'call', client: `c${random.int(1, 3)}`, operation });
    const fault = random.int(1, 20);
    if (fault === 1) world.take({ does: 'restart', server });
    if (fault === 2)
      world.take({ does: 'partition', groups: [servers.filter((id) => id !== server)] });
    if (fault === 3) world.take({ does: 'pause', server });
    if (fault === 4) world.take({ does: 'link', from: server, to: 'c1', state: 'held' });
    if (fault >= 17) world.take({ does: 'mend' });
    if (fault >= 12) world.take({ does: 'resume', server });
    world.run(random.int(1, 200));
  }
  world.take({ does: 'heal' });
  world.take({ does: 'call', client: 'c4', operation: { type: 'get', key: 'x' } });
  world.take({ does: 'heal' });
}
