import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { TEST_ALL } from '../all-cases.test-helper.ts';
import { serviceLabs } from '../run/lab.ts';
import { type GradingPlan, playGradings } from './gradings.ts';
import { labsOf } from './labs.ts';
import type { TestedRaft } from './mutant.ts';
import { codeOf } from './mutation-test.ts';
import { pageOf, rowsOf } from './rafts.test-helper.ts';
import { rightServices, testedServices, wrongServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

const page = pageOf('docs/wrong-services.md');
const rows = rowsOf(page).filter(([name]) => name?.startsWith('`'));
const scenarios = serviceLabs(allLabs).flatMap((lab) => lab.scenarios);

/** The scenarios that kill a wrong service, as the page lists them. */
function killersOf(id: string): readonly string[] {
  return (
    rows
      .find(([name]) => name === `\`${id}\``)
      ?.at(-1)
      ?.split(' ') ?? []
  );
}

/** The failures of one grading, which ends at the first one. */
async function failuresOf(tested: TestedRaft, plan: Pick<GradingPlan, 'labs' | 'only' | 'seeds'>) {
  const bundle = await codeOf(tested);
  const [grading] = playGradings(
    { ...plan, bundle, bases: [1], extent: 'brief' },
    allLabs,
    () => null,
  );
  return grading?.failures;
}

it('no two services or Rafts have the same id', () => {
  const ids = [...testedRafts, ...testedServices].map(({ id }) => id);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

describe('docs/wrong-services.md', () => {
  it('has the story of every service', () => {
    expect(rows.map(([name, story]) => [name, story])).toEqual(
      wrongServices.map(({ id, story }) => [`\`${id}\``, story]),
    );
    expect(page.split('\n').filter((line) => line.startsWith('- **'))).toEqual(
      rightServices.map(({ id, story }) => `- **${id}**: ${story}`),
    );
  });

  it('has no scenario that kills no wrong service', () => {
    const killers = wrongServices.flatMap(({ id }) => killersOf(id));
    expect(scenarios.map(({ id }) => id).filter((id) => !killers.includes(id))).toEqual([]);
  });
});

describe.runIf(TEST_ALL)('the labs', () => {
  it.each(wrongServices)('take points from $id', async (mutant) => {
    const only = killersOf(mutant.id).slice(0, 1);
    expect(await failuresOf(mutant, { labs: [mutant.lab], only })).toHaveLength(1);
  });

  // The searches are left to `raft-lab mutants --services --variants`, because they take most of the time.
  it.each(rightServices)('take no points from $id', async (variant) => {
    const labs = labsOf(variant).map(({ id }) => id);
    const only = scenarios.filter(({ search }) => search === undefined).map(({ id }) => id);
    expect(await failuresOf(variant, { labs, only, seeds: 1 })).toEqual([]);
  });
});
