/** A wrong Raft must not make a grading much slower. The cost is the number of handler calls, so no clock is needed. */
import { describe, expect, it } from 'vitest';
import { LONG_MS, TEST_ALL } from '../all-cases.test-helper.ts';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { Subject } from '../run/subject.ts';
import { bundle } from '../sandbox/bundle.ts';
import { load } from '../sandbox/load.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { subjectWith } from './rafts.test-helper.ts';
import { testedRaft } from './tested-rafts.ts';

const TIMES_MAX = 3;

const reference = load(await bundle('reference'));

/** Counts all seeds, all tries and the search. Leaves out the scenarios that only the specification judges. */
function costOf(subject: Subject, { scenarios, properties }: Lab): number {
  let calls = 0;
  for (const scenario of scenarios.filter(({ isSpecified }) => !isSpecified)) {
    for (let seed = 1; seed <= scenario.seeds; seed++) {
      play({ scenario, seed, subject, properties, calling: () => calls++ });
    }
  }
  return calls;
}

/** Mutants that flood the network, or make a scenario repeat a request. */
const COSTLY = [
  'answers-every-answer',
  'answers-acknowledgements',
  'next-index-stays',
  'equal-commands-are-one',
];

const usualCosts = new Map<Lab, number>();

async function expectAffordable(id: string, lab: Lab): Promise<void> {
  const usual = usualCosts.get(lab) ?? costOf(reference, lab);
  usualCosts.set(lab, usual);
  expect(costOf(await subjectWith(id), lab)).toBeLessThan(TIMES_MAX * usual);
}

describe('storms and repetitions cost less than three times the reference', () => {
  const mutantWith = (id: string): Mutant => testedRaft(id) as Mutant;

  it('in the scenario in which a stale leader gives the same index again and again', async () => {
    const lab = labOf(mutantWith('equal-commands-are-one'));
    const scenarios = lab.scenarios.filter(({ id }) => id === '2B.8');
    await expectAffordable('equal-commands-are-one', { ...lab, scenarios });
  });

  it.runIf(TEST_ALL).each(COSTLY)('in the whole lab of %s', { timeout: LONG_MS }, async (id) => {
    await expectAffordable(id, labOf(mutantWith(id)));
  });
});
