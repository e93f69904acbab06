/** No unsafe bug depends on the salt: a scripted scenario caps its lab, and not only a search or a swarm. */
import { expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { mainFilesOf, RAFT_FILE } from '../run/lab.ts';
import { isUnsafe as capsLab, gradeScenario } from '../run/points.ts';
import type { Scenario } from '../run/scenario.ts';
import { seedsOf } from '../run/seeds.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { LOADERS } from '../worker/loaders.ts';
import { UNWATCHED } from './gradings.ts';
import { killersFirst, recordedKills } from './killers.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';
import { codeOf } from './mutation-test.ts';
import { isUnsafe } from './pairs.test-helper.ts';
import { wrongServices } from './services.ts';

/** The names of the scenarios that have no search, but draw their faults at random. */
const RANDOM_FAULTS = /swarm|churn|random|unreliable|bad-weather|crowd/;

/** A scenario that finds a bug in half of all gradings passes with these salts once in 16 times. */
const SALTS = ['a', 'b', 'c', 'd'];

function isScripted({ name, search }: Scenario): boolean {
  return search === undefined && !RANDOM_FAULTS.test(name);
}

/** The scenarios of a mutant's lab that can cap it, and a function that grades the mutant in one of them. */
async function graderFor(mutant: Mutant) {
  const lab = labOf(mutant);
  const [main = RAFT_FILE] = mainFilesOf([lab]);
  const doJob = LOADERS[main](await codeOf(mutant), {})({ labs: [lab], specification: () => null });
  const caps = (scenario: Scenario, salt: string): boolean =>
    seedsOf(scenario, { firstSeed: 1, salt }).some((seed) => {
      const job = { kind: 'play', scenario: scenario.id, seed, checkDeterminism: false } as const;
      return capsLab(lab, gradeScenario(scenario, [doJob(job, UNWATCHED).result]));
    });
  return { scenarios: killersFirst(mutant).filter(({ isSpecified }) => !isSpecified), caps };
}

/** The id of a scripted scenario that shows a broken safety rule with each salt; `null` if there is none. */
async function scriptedCap(mutant: Mutant): Promise<string | null> {
  const { scenarios, caps } = await graderFor(mutant);
  const alwaysCaps = (scenario: Scenario): boolean => SALTS.every((salt) => caps(scenario, salt));
  return scenarios.filter(isScripted).find(alwaysCaps)?.id ?? null;
}

/** The id of any scenario that shows a broken safety rule with one salt; `null` if there is none. */
async function anyCap(mutant: Mutant): Promise<string | null> {
  const { scenarios, caps } = await graderFor(mutant);
  return scenarios.find((scenario) => caps(scenario, 'a'))?.id ?? null;
}

const ADVICE = 'extend a scenario until it shows the broken safety rule with every salt';

/** The sample has the mutants that at most one scripted scenario is known to kill. They lose their cap most easily. */
function isRarelyKilled(mutant: Mutant): boolean {
  const { killers } = recordedKills(mutant);
  const scripted = labOf(mutant).scenarios.filter(isScripted);
  return scripted.filter(({ id }) => killers.includes(id)).length <= 1;
}

const unsafeRafts = mutants.filter(isUnsafe);

it.each(shard(unsafeRafts, unsafeRafts.filter(isRarelyKilled)))(
  'a scripted scenario of lab $lab caps $id',
  async (mutant) => {
    expect(await scriptedCap(mutant), ADVICE).not.toBe(null);
  },
);

// A wrong service does not say whether it is unsafe. It is if any scenario caps its lab.
const givesWrongAnswers = (mutant: Mutant): boolean =>
  recordedKills(mutant).causes.some((id) => ['linearizability', 'replicas-agree'].includes(id));

it.each(shard(wrongServices, wrongServices.filter(givesWrongAnswers).filter(isRarelyKilled)))(
  'if lab $lab caps $id, a scripted scenario does',
  async (mutant) => {
    if ((await scriptedCap(mutant)) !== null) return;
    expect(await anyCap(mutant), ADVICE).toBe(null);
  },
);

it('counts neither a search nor a swarm as scripted', () => {
  const scenarios = allLabs.flatMap((lab) => lab.scenarios);
  const isScriptedById = (id: string) =>
    isScripted(scenarios.find((one) => one.id === id) ?? expect.fail(id));
  const ids = ['2C.14', '2C.28', '2C.42', '3A.8', '3A.15'];
  expect(ids.filter(isScriptedById)).toEqual(['2C.28', '3A.8']);
});
