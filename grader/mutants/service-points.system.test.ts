/** A basic scenario of lab 3 costs other points only if the feature of the lab does not work. */
import { expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { SERVICE_FILE as main } from '../run/lab.ts';
import { type Bundle, bundle } from '../sandbox/compile/bundle.ts';
import { asInLab3C, inService } from './service-edits.ts';
import { wrongServices } from './services.ts';
import { SHORTCUTS } from './shortcuts.test-helper.ts';
import { solutionAfter } from './steps.test-helper.ts';
import { gradeWholeLab } from './whole-labs.test-helper.ts';

/** Plays one seed of each scenario, with the basis of this lab. */
function verdicts(code: Bundle, labId: string, ids: readonly string[]): readonly string[] {
  const lab = allLabs.find(({ id }) => id === labId) ?? expect.fail();
  const scenarios = allLabs
    .flatMap((one) => one.scenarios)
    .filter(({ id }) => ids.includes(id))
    .map((one) => ({ ...one, seeds: 1 }));
  return gradeWholeLab(code, { ...lab, scenarios }).scenarios.map(({ verdict }) => verdict);
}

const EVICTED = 'pairsOf(r.sessions).filter(([name]) => !lookup(sessions, name))';

it.each([
  ['evicted clients', `${EVICTED}.map(([name]) => name)`],
  ['evicted sessions', EVICTED],
  ['registrations', '[{ client, number, clock }]'],
])('a list of all %s costs no points of eviction', async (_, items) => {
  const edits = [
    ...asInLab3C,
    inService.sessions(
      '{ ...r, sessions, clock }',
      `{ ...r, sessions, clock, list: [...(r.list ?? []), ...${items}] }`,
    ),
    inService.sessions('{ store, sessions, clock }', '{ ...r, store, sessions, clock }'),
  ];
  const code = await bundle('reference', { main, edits });
  expect(verdicts(code, '3C', ['3C.9', '3C.11'])).toEqual(['passed', 'passed']);
});

it.each(['retries', 'writes'])('refused %s do not count as an eviction', async (refused) => {
  const { after, edits } = SHORTCUTS[`refuses-${refused}-but-never-evicts`] ?? expect.fail();
  const code = await bundle(await solutionAfter(after, edits), { main });
  expect(verdicts(code, '3C', ['3C.9', '3C.13'])).toEqual(['no progress', 'not judged']);
});

it.each(['3B', '3C', '3D'])('lab %s is judged although reads hang on one server', async (lab) => {
  const { edits } =
    wrongServices.find(({ id }) => id === 'round-omits-the-leader') ?? expect.fail();
  const code = await bundle('reference', { main, edits });
  expect(verdicts(code, lab, ['3A.1', `${lab}.1`])).toEqual(['no progress', 'passed']);
});
