import { expect, it } from 'vitest';
import type { Cluster } from '../sim/cluster.ts';
import { obedient, order, pass, start } from '../sim/servers.test-helper.ts';
import type { TraceEvent } from './event.ts';
import { Timers } from './timers.ts';

/** The armed timers of each server, as the simulator has them. */
function alarmsOf({ machines }: Cluster): unknown {
  return machines.map(({ alarms }) => {
    const armed = Object.entries(alarms).filter(([, { due }]) => Number.isFinite(due));
    return Object.fromEntries(armed.map(([name, { due }]) => [name, due / 1000]));
  });
}

function timesAfter(events: readonly TraceEvent[]): unknown {
  const timers = new Timers();
  for (const event of events) timers.add(event);
  return ['n1', 'n2', 'n3'].map((server) => timers.of(server));
}

it('the events of a run tell when its timers fire', () => {
  const { cluster, events } = start({ raft: obedient() });
  const [n1, n2] = cluster.machines;
  if (n1 === undefined || n2 === undefined) throw new Error('there are no machines');
  const agrees = () => expect(timesAfter(events)).toEqual(alarmsOf(cluster));
  const set = (server: string, timer: 'election' | 'heartbeat', ms: number) =>
    order(cluster, server, [{ type: 'setTimer', timer, ms }]);

  set('n1', 'election', 150.1234);
  set('n1', 'heartbeat', 50);
  set('n2', 'election', 0.2);
  expect(timesAfter(events)).toEqual([{ election: 150.123, heartbeat: 50 }, { election: 1 }, {}]);
  agrees();
  pass(cluster, 60); // n1's heartbeat and n2's election timeout
  expect(timesAfter(events)).toEqual([{ election: 150.123 }, {}, {}]);
  agrees();
  n2.clockRate = 3;
  cluster.record('a fast clock', { type: 'clock', server: 'n2', rate: 3 });
  set('n2', 'heartbeat', 100);
  expect(timesAfter(events)).toEqual([{ election: 150.123 }, { heartbeat: 93.333 }, {}]);
  agrees();
  order(cluster, 'n1', [{ type: 'cancelTimer', timer: 'election' }]);
  cluster.crash(n2);
  expect(timesAfter(events)).toEqual([{}, {}, {}]);
  agrees();
});
