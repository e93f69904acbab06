import { expect, it } from 'vitest';
import { raft } from '../../../reference/raft.ts';
import { play } from '../../run/play.ts';
import { scenarioOf, subjectOf } from '../../run/scenarios.test-helper.ts';
import { replayRun } from './replay-run.ts';

it('a replay reports each step, so the watchdog does not end a long one', () => {
  const subject = subjectOf(raft);
  const scenario = scenarioOf((world) => world.agree('x'));
  const { recording } = play({ scenario, seed: 1, subject, properties: [], record: true });
  if (recording === null) expect.fail('nothing was recorded');
  let signs = 0;
  const { isSame } = replayRun(recording, subject, () => {
    signs += 1;
  });
  expect(isSame).toBe(true);
  expect(signs).toBe(recording.events.filter(({ kind }) => kind === 'step').length);
});
