import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { allRaftLabs, labsOf } from '../../mutants/labs.ts';
import { mutants } from '../../mutants/mutants.ts';
import { subjectWith } from '../../mutants/rafts.test-helper.ts';
import { variants } from '../../mutants/variants.ts';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { FEATURES } from '../lab.ts';
import { newestLab } from './newest-lab.ts';
import type { Judged } from './player.ts';
import { playSchedule } from './player.ts';
import { judgedReference } from './schedules.test-helper.ts';
import { harm, RandomSearch, type RandomSearchOptions } from './search.ts';
import type { FailedSchedule } from './shrink.ts';

/** Searches until a run is found, or this number of walks has passed. */
function searchOf(options: RandomSearchOptions, walks: number): FailedSchedule | null {
  const search = new RandomSearch(options);
  for (let walk = 1; walk <= walks; walk++) {
    const failed = search.advance();
    if (failed !== null) return failed;
  }
  return null;
}

async function optionsFor(raft: string, lab: string): Promise<RandomSearchOptions> {
  const { features = [], properties } =
    allRaftLabs.find((one) => one.id === lab) ?? expect.fail(`no lab ${lab}`);
  return { subject: await subjectWith(raft), properties, features, harmOnly: false, seed: 1 };
}

/** Each breaks a rule without the help of scripted servers. */
const FOUND = [
  'votes-for-everybody',
  'counts-a-vote-twice',
  'falsy-vote',
  'any-log-wins',
  'commits-older-terms-by-counting-batching',
  'acknowledges-before-it-persists',
  'term-of-a-refused-vote-not-persisted',
  'next-term-in-the-snapshot',
  'never-installs',
  'several-servers-at-once',
];

describe('a random search', () => {
  it.each(shard(FOUND))('finds %s', async (id) => {
    const { lab } = mutants.find((one) => one.id === id) ?? expect.fail(`no mutant ${id}`);
    const options = await optionsFor(id, lab);
    const failed = searchOf(options, 1_000) ?? expect.fail('nothing was found');
    const { schedule, ended } = failed;
    expect(ended.verdict).toBe('wrong');
    expect(playSchedule(schedule, options).ended).toMatchObject({ message: ended.message });
    const reference = { ...options, subject: await subjectWith('reference') };
    expect(playSchedule(schedule, reference).ended).toBeNull();
  });

  it.each(shard(variants).map((variant) => [variant.id, labsOf(variant).at(-1)?.id ?? '']))(
    'finds nothing in %s',
    async (id, lab) => {
      const failed = searchOf(await optionsFor(id, lab), 20);
      expect(failed?.ended.message).toBeUndefined();
    },
  );

  it('finds the same with the same seed', async () => {
    const options = await optionsFor('any-log-wins', '2B');
    const failed = searchOf(options, 1_000);
    expect(searchOf(options, 1_000)).toEqual(failed);
    expect(searchOf({ ...options, seed: 2 }, 1_000)).not.toEqual(failed);
  });

  it('finds Figure 8 if only harm counts', async () => {
    const options = await optionsFor('commits-older-terms-by-counting-batching', '2B');
    // With this seed, it does not take long.
    const failed = searchOf({ ...options, seed: 2, properties: harm, harmOnly: true }, 200);
    expect(failed?.ended.blame.rule?.id).toBe('leader-completeness');
  });
});

/** The last handlers of the reference, with their labs. */
const LATER = [
  ['clientRequest', '2B'],
  ['handleInstallSnapshotRequest', '2D'],
  ['handleInstallSnapshotResponse', '2D'],
  ['takeSnapshot', '2D'],
  ['changeServers', '2E'],
] as const;

/** The reference with stubs for all handlers from a lab on. */
async function referenceBefore(lab: string): Promise<Judged> {
  const lines = (all: readonly string[]) => all.map((line) => `  ${line},\n`).join('');
  const stubs: Edit = {
    file: 'raft.ts',
    find: `${lines(LATER.map(([name]) => name))}};`,
    replace: `${lines(LATER.map(([name, since]) => (since < lab ? name : `${name}: () => notWrittenYet('${name}', '${since}')`)))}};`,
  };
  const header: Edit = {
    file: 'raft.ts',
    find: 'import type { Raft } from',
    replace: 'import { notWrittenYet, type Raft } from',
  };
  return judgedReference(stubs, header);
}

describe('a Raft that is not finished', () => {
  let before2D: Judged;
  beforeAll(async () => {
    before2D = await referenceBefore('2D');
  });

  it('is searched without the handlers that are not written', () => {
    const search = new RandomSearch({ ...before2D, features: FEATURES, harmOnly: false, seed: 1 });
    for (let walk = 1; walk <= 20; walk++) expect(search.advance()).toBeNull();
    expect([...search.unwritten].sort()).toEqual(['changeServers', 'takeSnapshot']);
    expect(search.isDone).toBe(false);
  });

  it('has a newest lab', async () => {
    expect(newestLab(labs, await judgedReference()).id).toBe('2E');
    expect(newestLab(labs, await referenceBefore('2E')).id).toBe('2D');
    expect(newestLab(labs, before2D).id).toBe('2C');
    expect(newestLab(labs, await referenceBefore('2B')).id).toBe('2C');
  });
});
