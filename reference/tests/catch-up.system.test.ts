import { describe, expect, it } from 'vitest';
import { keptLogMax } from '../flow/catch-up.ts';
import { pipelined } from '../raft.ts';
import { TimedCluster } from './timed-cluster.test-helper.ts';

function expectCaughtUp({ a, c, bytesToC }: TimedCluster, bytes: number): void {
  expect(c.state.currentTerm).toBe(1);
  expect(a.state.commitIndex - c.state.commitIndex).toBeLessThan(20);
  expect(bytesToC / bytes).toBeLessThan(1.2);
}

it.each([
  [200, 100_000, 12.5, 1],
  [200, 100_000, 12.5, 25],
  [100, 50_000, 2.5, 1],
  [20, 1_000_000, 12.5, 1],
  [4, 5_000_000, 50, 1],
])(
  'a follower gets %i missed entries of %i bytes at %d MB/s with a delay of %i ms',
  (count, bytes, megabytesPerSecond, delayMs) => {
    const cluster = new TimedCluster({ megabytesPerSecond, delayMs });
    cluster.write(count, 'x'.repeat(bytes));
    cluster.isDown = false;
    cluster.write(300);
    expectCaughtUp(cluster, count * bytes);
  },
);

describe('a leader that takes a snapshot five times a second', () => {
  function returned(megabytesPerSecond = 12.5, delayMs = 25, missed = 100): TimedCluster {
    const cluster = new TimedCluster({ megabytesPerSecond, delayMs });
    cluster.store = 'x'.repeat(5_000_000);
    cluster.snapshotEvery = 20;
    cluster.write(missed);
    cluster.isDown = false;
    return cluster;
  }

  it.each([
    [12.5, 25, 100],
    [12.5, 25, 110],
    [12.5, 25, 115],
    [2.5, 1, 100],
  ])(
    'needs one transfer at %d MB/s with a delay of %i ms, after %i entries',
    (rate, delayMs, missed) => {
      const cluster = returned(rate, delayMs, missed);
      cluster.write(300);
      expectCaughtUp(cluster, cluster.store.length);
      expect(cluster.restores).toBe(1);
      expect(cluster.c.state.snapshot?.data === cluster.store).toBe(true);
      expect(cluster.a.state.log.length).toBeLessThan(20);
    },
  );

  it('keeps no log for a follower that is down', () => {
    expect(returned().a.state.log).toEqual([]);
  });

  it('keeps a limited number of characters for a follower that crashes during the transfer', () => {
    const cluster = returned();
    cluster.write(40);
    cluster.isDown = true;
    const lengths = Array.from({ length: 4 }, () => {
      cluster.write(20, 'x'.repeat(keptLogMax.length / 50));
      return cluster.a.state.log.length;
    });
    expect(lengths).toEqual([60, 80, 0, 0]);
  });

  it('keeps a limited number of entries', () => {
    const cluster = returned();
    cluster.write(40);
    const { state, env } = cluster.a;
    const isTaken = [keptLogMax.entries - 1, keptLogMax.entries].map((length) => {
      const long = { ...state, log: Array(length).fill(state.log[0]) };
      return pipelined.takeSnapshot(long, state.lastApplied, '', env).effects.length > 0;
    });
    expect(isTaken).toEqual([false, true]);
  });
});

it('a snapshot of one chunk is not overtaken again and again', () => {
  const cluster = new TimedCluster({ megabytesPerSecond: 2.5, delayMs: 60 });
  cluster.store = 'x'.repeat(200_000);
  cluster.snapshotEvery = 20;
  cluster.write(100);
  cluster.isDown = false;
  cluster.write(300);
  expect(cluster.restores).toBe(2);
});
