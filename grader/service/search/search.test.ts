import { expect, it } from 'vitest';
import { lab } from '../../../labs/3A/lab.ts';
import { codeOf } from '../../mutants/mutation-test.ts';
import { wrongServices } from '../../mutants/services.ts';
import { loadService } from '../../sandbox/load/load-service.ts';
import { playService } from '../play.ts';
import { isServiceScenario } from '../scenario.ts';
import { shortestServiceRun } from './shrink.ts';

it('finds a write that runs twice, finds the same run again, and shortens it', async () => {
  const scenario = lab.scenarios.filter(isServiceScenario).find(({ search }) => search);
  const wrong = wrongServices.find(({ id }) => id === 'no-sessions');
  if (scenario === undefined || wrong === undefined) expect.fail('lab 3A has both');
  const options = { scenario, seed: 1, subject: loadService(await codeOf(wrong)) };

  const found = playService(options);
  expect(found.rule?.id).toBe('linearizability');
  expect(playService(options)).toEqual(found);

  const shortest = shortestServiceRun(found, options);
  expect(shortest?.rule?.id).toBe('linearizability');
  expect(shortest?.trace?.steps?.length).toBeLessThanOrEqual(25);

  // A module whose first attempt uses up the budget.
  let characters = 0;
  const costly = { ...options.subject, characters: () => (characters += 1e9) };
  const early = shortestServiceRun(found, { ...options, subject: costly });
  expect([early?.rule?.id, characters]).toEqual(['linearizability', 2e9]);

  // A flood of packets is not shortened.
  const steps = Array.from({ length: 10_000 }, () => shortest?.schedule?.steps ?? []).flat();
  const flood = { ...found, schedule: found.schedule && { ...found.schedule, steps } };
  expect(shortestServiceRun(flood, options)).toBeNull();
});
