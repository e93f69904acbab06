/** A run with an administrator counts majorities among its voters. */
import { expect, test } from 'vitest';
import { ADMINISTRATOR, type Setup, type World } from '../../../grader/index.ts';
import { play } from '../../../grader/run/play.ts';
import { loadSubmission } from '../../../grader/worker/local/load-submission.ts';
import { amongPuppets } from '../../stage.ts';
import { administered, settled } from './admin.ts';

const { subject } = await loadSubmission('reference');

function verdictOf(setup: () => Setup, script: (world: World) => void): string {
  const words = { id: 'test', name: 'test', title: '', story: '' };
  const scenario = {
    ...words,
    kind: 'safety',
    points: 1,
    seeds: 1,
    sometimes: [],
    setup,
    play: script,
  } as const;
  return play({ scenario, properties: [], seed: 1, subject }).verdict;
}

test('world.leader() counts neither the administrator nor servers that wait', () => {
  const verdict = verdictOf(administered(3, 2), (world) => {
    const [leader, b, , d, e] = settled(world);
    world.network.partition([leader, b]);
    expect(world.leader()).toBe(leader);
    world.network.partition([leader, d, e, ADMINISTRATOR]);
    expect(world.leader()).toBeUndefined();
  });
  expect(verdict).toBe('passed');
});

test('a puppet needs both majorities of a joint configuration, and its snapshot keeps them', () => {
  const setup = administered(5)();
  const voters = [
    ['s1', 's2', 's3'],
    ['s4', 's5'],
  ];
  const payload = { kind: 'config', servers: voters.flat(), voters } as const;
  const verdict = verdictOf(
    () => ({ ...setup, puppets: setup.servers.slice(1) }),
    amongPuppets((_, server, leader) => {
      leader.lead({ term: 2, log: [{ term: 1, payload }] });
      expect(server.peers.map(({ votedFor }) => votedFor)).toEqual(['s2', 's2', 's2', 's2']);
      expect(leader.snapshotAt(1)).toMatchObject({ voters });
    }),
  );
  expect(verdict).toBe('passed');
});
