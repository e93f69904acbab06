import { expect } from 'vitest';
import type { Lab } from '../run/lab.ts';
import { play } from '../run/play.ts';
import type { Subject } from '../run/subject.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { subjectWith } from './rafts.test-helper.ts';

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

const usualCosts = new Map<Lab, number>();

export async function expectAffordable(id: string, lab: Lab): Promise<void> {
  const usual = usualCosts.get(lab) ?? costOf(reference, lab);
  usualCosts.set(lab, usual);
  expect(costOf(await subjectWith(id), lab)).toBeLessThan(TIMES_MAX * usual);
}
