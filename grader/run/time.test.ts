import { expect, it } from 'vitest';
import { loadSubmission } from '../worker/local/load-submission.ts';
import { playOn, scenarioOf } from './scenarios.test-helper.ts';

it('time does not go back if a condition runs past its own deadline', async () => {
  const { subject } = await loadSubmission('reference');
  const times: number[] = [];
  const scenario = scenarioOf((world) => {
    const slow = (): boolean => {
      times.push(world.now);
      world.run(100);
      return false;
    };
    world.expect('it never happens', slow, 10);
  });
  playOn(subject, scenario);
  expect(times).toEqual([0, 100]);
});
