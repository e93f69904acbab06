import { expect, it } from 'vitest';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { recordedKills } from './killers.ts';
import { allRaftLabs as labs } from './labs.ts';
import type { TestedRaft } from './mutant.ts';
import { mutants } from './mutants.ts';
import { codeOf, isMisjudged, mutationTest } from './mutation-test.ts';
import { resultLine } from './report.ts';
import { testedRafts } from './tested-rafts.ts';

const bundles = new Map<TestedRaft, Promise<Bundle>>();

/** Both tests need the same bundles. */
function codeFor(raft: TestedRaft): Promise<Bundle> {
  const bundle = bundles.get(raft) ?? codeOf(raft);
  bundles.set(raft, bundle);
  return bundle;
}

// The sample has all mutants: the recorded killers make them cheap.
it('the labs kill every mutant', { timeout: LONG_MS }, async () => {
  const results = await mutationTest({
    rafts: shard(mutants, mutants),
    labs: labs.map(({ id }) => id),
    bases: [1],
    brief: true,
    codeFor,
    firstFor: (mutant) => recordedKills(mutant).killers,
  });
  expect(results.filter(isMisjudged).map(resultLine)).toEqual([]);
});

it.each(shard([testedRafts.length]))(
  'each of %i Rafts compiles, and has its own code',
  async () => {
    const codes = new Map<string, string>();
    for (const raft of testedRafts) {
      const { code } = await codeFor(raft);
      expect(codes.get(code), `${raft.id} has the code of another one`).toBe(undefined);
      codes.set(code, raft.id);
    }
  },
);
