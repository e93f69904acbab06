/** A lab gets the same grade alone and with other labs. To save time, each scenario has one seed, and no search runs. */
import { beforeAll, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { buildPrograms, type Programs } from '../grade/build.ts';
import { Session } from '../grade/session.ts';
import { fileOf, type Lab, withScenarios } from '../run/lab.ts';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { mutants } from './mutants.ts';
import { STEPS_WITH_CODE, solutionAfter } from './steps.test-helper.ts';

const MUTANTS_PER_LAB = 4;

const quickLabs = allLabs.map((lab) =>
  withScenarios(
    lab,
    lab.scenarios.filter(({ search }) => search === undefined),
  ),
);

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

async function gradeLabs(folder: string, edits: readonly Edit[], labs: readonly Lab[]) {
  const seedChoice = { firstSeed: 1, seeds: 1 };
  const session = await Session.open({ folder, edits, programs, labs, seedChoice, jobs: 1 });
  return (await session.grade().finally(() => session.close())).labs;
}

async function expectSameGrades(folder: string, edits: readonly Edit[], labs: readonly Lab[]) {
  const together = await gradeLabs(folder, edits, labs);
  expect(together.length).toBeGreaterThan(1);
  for (const [at, lab] of labs.entries())
    expect(await gradeLabs(folder, edits, [lab])).toEqual([together[at]]);
}

/** A lab and the next one that judges the same file. The last lab of a file comes with the one before it. */
function withNeighbour(id: string): readonly Lab[] {
  const lab = quickLabs.find((one) => one.id === id) ?? expect.fail();
  const sameFile = quickLabs.filter((one) => fileOf(one) === fileOf(lab));
  const first = Math.min(sameFile.indexOf(lab), sameFile.length - 2);
  return sameFile.slice(first, first + 2);
}

it.each(shard(['skeleton'], []))('the stubs of the %s', (folder) =>
  expectSameGrades(folder, [], quickLabs),
);

it.each(shard(STEPS_WITH_CODE, []))('the solution after step %s', async (step) =>
  expectSameGrades(await solutionAfter(step), [], withNeighbour(step.slice(0, 2))),
);

const someMutants = ['2A', '2B', '2C', '2D', '2E'].flatMap((id) =>
  mutants.filter(({ lab, host }) => lab === id && host === undefined).slice(0, MUTANTS_PER_LAB),
);

it.each(shard(someMutants, []))('the mutant $id', ({ lab, edits }) =>
  expectSameGrades('reference', edits, withNeighbour(lab)),
);
