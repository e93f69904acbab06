import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { serviceLabs } from '../run/lab.ts';
import { recordedKills } from './killers.ts';
import { pageOf, rowsOf } from './rafts.test-helper.ts';
import { rightServices, testedServices, wrongServices } from './services.ts';
import { testedRafts } from './tested-rafts.ts';

const page = pageOf('grader/mutants/catalogues/wrong-services.md');
const rows = rowsOf(page).filter(([name]) => name?.startsWith('`'));
const scenarios = serviceLabs(allLabs).flatMap((lab) => lab.scenarios);

it('no two services or Rafts have the same id', () => {
  const ids = [...testedRafts, ...testedServices].map(({ id }) => id);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

describe('grader/mutants/catalogues/wrong-services.md', () => {
  it('has the story of every service', () => {
    expect(rows.map(([name, story]) => [name, story])).toEqual(
      wrongServices.map(({ id, story }) => [`\`${id}\``, story]),
    );
    expect(page.split('\n').filter((line) => line.startsWith('- **'))).toEqual(
      rightServices.map(({ id, story }) => `- **${id}**: ${story}`),
    );
  });

  it('has no scenario that kills no wrong service', () => {
    const killers = wrongServices.flatMap((one) => recordedKills(one).killers);
    expect(scenarios.map(({ id }) => id).filter((id) => !killers.includes(id))).toEqual([]);
  });
});
