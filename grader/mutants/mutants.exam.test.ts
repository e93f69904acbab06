import { describe, expect, it } from 'vitest';
import { LONG_MS } from '../testing/exam.test-helper.ts';
import { recordedKills } from './killers.ts';
import { allRaftLabs as labs } from './labs.ts';
import { mutants } from './mutants.ts';
import { codeOf, isMisjudged, mutationTest } from './mutation-test.ts';
import { testedRafts } from './tested-rafts.ts';

describe('the tables', () => {
  it('have only edits that fit the reference, and each Raft has its own code', async () => {
    const codes = new Map<string, string>();
    for (const raft of testedRafts) {
      const { code } = await codeOf(raft);
      expect(codes.get(code), `${raft.id} has the code of another one`).toBe(undefined);
      codes.set(code, raft.id);
    }
  });
});

// Not a share: the recorded killers make it cheap.
it('the labs kill every mutant', { timeout: LONG_MS }, async () => {
  const results = await mutationTest({
    rafts: mutants,
    labs: labs.map(({ id }) => id),
    bases: [1],
    brief: true,
    firstFor: (mutant) => recordedKills(mutant).killers.slice(0, 3),
  });
  expect(results.filter(isMisjudged).map(({ raft }) => raft.id)).toEqual([]);
});
