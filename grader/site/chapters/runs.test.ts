import { expect, it } from 'vitest';
import { mutants } from '../../mutants/mutants.ts';
import { lossOf, runOf } from './runs.ts';

async function runsOf(name: string) {
  const mutant = mutants.find(({ id }) => id === name);
  if (mutant === undefined) expect.fail(`there is no mutant ${name}`);
  const run = await runOf(mutant);
  return { run, loss: await lossOf(mutant, run) };
}

it('a mutant that breaks a rule has a second run, in which data is lost', async () => {
  const { run, loss } = await runsOf('half-is-a-majority');
  expect(run.ended.rule?.id).toBe('leader-has-quorum');
  expect(loss?.ended.text).toMatch(/became leader of term 2 without a committed entry at index 1/);
  expect(loss?.steps).toBeGreaterThan(run.steps ?? 0);
});

it('a mutant that only lacks progress has no second run', async () => {
  expect((await runsOf('lonely-server-waits')).loss).toBe(null);
});
