import { fileURLToPath } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import { labs as all } from '../../labs/index.ts';
import { describeSlow, shard } from '../testing/exam.test-helper.ts';
import { buildPrograms, type Programs } from './build.ts';
import { Session } from './session.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

const labs = all.slice(0, 2);

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

/** The points of the reference in each lab, with one seed per scenario and one handler replaced. */
async function earned(handler: string): Promise<readonly number[]> {
  const find = '  changeServers,\n};';
  const replace = `  changeServers,\n  ${handler},\n};`;
  const seedChoice = { firstSeed: 1, seeds: 1 };
  const edits = [{ file: 'raft.ts', find, replace }];
  const session = await Session.open({ folder: REFERENCE, edits, programs, labs, seedChoice });
  try {
    return (await session.grade()).labs.map((lab) => lab.earned);
  } finally {
    await session.close();
  }
}

/** Each has its points in labs 2A and 2B. The first steps of 2B test a follower, so they need no election. */
const lazy = [
  ['hangs when it is asked for its vote', 'handleRequestVoteRequest() { for (;;) {} }', [19, 25]],
  [
    'throws when it is asked for its vote',
    'handleRequestVoteRequest() { throw new Error(); }',
    [19, 25],
  ],
  ['keeps its votes', 'handleRequestVoteRequest: (state) => ({ state, effects: [] })', [32, 29]],
  ['never stands', 'electionTimeout: (state) => ({ state, effects: [] })', [13, 30]],
] as const;

it.each(shard(lazy))(
  'a Raft that %s earns only in the steps that it has',
  async (_, handler, points) => {
    expect(await earned(handler)).toEqual(points);
  },
);

describeSlow('for comparison', () => {
  it('the same Raft with its own handler has all points', async () => {
    expect(await earned('electionTimeout')).toEqual(labs.map(() => 100));
  });
});
