import { describe, expect, it } from 'vitest';
import { clearestRun, failedRun } from './failed-run.ts';
import { change, mutantsOf, variantsOf } from './mutant.ts';
import { mutants } from './mutants.ts';
import { isMisjudged, mutationTest } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';
import { resultLine } from './report.ts';

describe('the result of a mutant names the fewest scenarios that find it in a grading', () => {
  it.each([
    ['votes-for-everybody', [1], 'killed by 3 scenarios, first 2A.12 '],
    ['votes-for-everybody', [1, 1_001], 'killed by at least 2 scenarios in each grading, first '],
    ['lonely-server-waits', [1], 'killed by 1 scenario with 3 seeds or more, first 2A.6 '],
  ] as const)('%s with the seeds from %j', async (id, bases, text) => {
    const [result] = await mutationTest({
      rafts: mutants.filter((one) => one.id === id),
      labs: ['2A'],
      only: ['2A.6', '2A.12', '2A.13', '2A.34'],
      bases,
    });
    expect(result && resultLine(result)).toContain(text);
  });
});

describe('a crash', () => {
  const test = async (code: string, crashes = false) => {
    const edits = change.election('const mayStart =', `${code}; const mayStart =`);
    const row = { story: '', source: '', edits, ...(crashes ? { crashes } : {}) };
    const rafts = mutantsOf('2A', { broken: row });
    const [result] = await mutationTest({ rafts, labs: [], only: ['2A.1'], bases: [1] });
    return result && resultLine(result);
  };

  it.each(['null.term', 'return {}', 'while (true) {}'])(
    'does not kill a mutant that does not declare it: %s',
    async (code) => {
      expect(await test(code)).toMatch(/^FAIL .* survives .*`crashes: true`.*: 2A\.1 seed 1: /);
    },
  );

  it('kills a mutant that declares it', async () => {
    expect(await test('null.term', true)).toMatch(/^ok .* killed by .* crashed: /);
  });

  it('blames a variant', async () => {
    const edits = change.election('const mayStart =', 'null.term; const mayStart =');
    const rafts = Object.values(variantsOf({ broken: { story: '', edits } }));
    const results = await mutationTest({ rafts, labs: ['2A'], only: ['2A.1'], bases: [1] });
    expect(results.map(isMisjudged)).toEqual([true]);
  });
});

it('a mutant whose record is out of date still has a failed run', async () => {
  const stale = { ...mutantWith('counts-a-vote-twice'), id: 'same-candidate-is-refused' };
  expect((await failedRun(stale))?.result.rule?.id).toBe('leader-has-quorum');
  expect(await failedRun({ ...stale, id: 'unrecorded' })).not.toBe(null);
});

it("a scenario's own rule is no broken property, although it accuses a server", async () => {
  const mutant = mutants.find(({ id }) => id === 'changes-during-transfer') ?? expect.fail();
  const kills = { causes: ['transfer-stops-appends'], killers: ['2F.21'] };
  expect((await clearestRun(mutant, kills))?.result.server).toEqual(expect.any(String));
  expect(await failedRun(mutant, kills)).toBe(null);
});
