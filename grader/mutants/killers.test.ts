import { expect, it } from 'vitest';
import { killsText, recordedKills } from './killers.ts';
import { mutants } from './mutants.ts';
import { pageOf, rowsOf } from './rafts.test-helper.ts';
import { wrongServices } from './services.ts';

it.each([
  { name: 'grader/mutants/catalogues/mutants', all: mutants },
  { name: 'grader/mutants/catalogues/wrong-services', all: wrongServices },
])('$name.json has the rules and killers of its page, for every mutant', ({ name, all }) => {
  const rows = rowsOf(pageOf(`${name}.md`)).filter(([id]) => id?.startsWith('`'));
  const records = all.map((mutant) => [mutant.id, recordedKills(mutant)] as const);
  expect(
    records.map(([id, { causes, killers }]) => [`\`${id}\``, causes.join(', '), killers.join(' ')]),
  ).toEqual(rows.map((cells) => [cells[0], ...cells.slice(-2)]));
  expect(pageOf(`${name}.json`)).toBe(killsText(records));
});
