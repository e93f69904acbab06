import { expect, it } from 'vitest';
import { mutants } from '../../../mutants/mutants.ts';
import { runsOf } from './runs.ts';

function mutantNamed(name: string) {
  return mutants.find(({ id }) => id === name) ?? expect.fail(`there is no mutant ${name}`);
}

it('a mutant that loses data has a second run, which shows the loss', async () => {
  const { run, loss } = await runsOf(mutantNamed('half-is-a-majority'));
  expect(run.ended.rule?.id).toBe('leader-has-quorum');
  expect(loss?.ended.text).toMatch(/became leader of term 2 without a committed entry at index 2/);
  expect(loss?.steps).toBeGreaterThan(run.steps ?? 0);
});

it('a mutant that only lacks progress has its whole run, and no second one', async () => {
  const { run, loss } = await runsOf(mutantNamed('lonely-server-waits'));
  expect([run.ended.verdict, run.steps, loss]).toEqual(['no progress', null, null]);
});
