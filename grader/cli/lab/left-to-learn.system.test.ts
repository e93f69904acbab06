import { expect, it } from 'vitest';
import { selectLabs } from '../common/selection.ts';
import { leftToLearn } from './left-to-learn.ts';
import { roundOf, runOf } from './play-labs.test-helper.ts';

async function playedRound(raft: string, scenario: string) {
  const round = roundOf(await runOf('2C', raft, { labs: selectLabs({ scenario: [scenario] }) }));
  await round.play();
  return round;
}

it('shows the costs after full points, and the way to the solution only to a learner', async () => {
  const round = await playedRound('reference', '2C.3');
  const inCourse = (await leftToLearn(round, false)).join('\n');
  expect(inCourse).toMatch(/messages +(\d+) +\1\n.*JSON +([\d,]+) +\2\n.*disk +(\d+) +\3\n/);
  expect(inCourse).not.toContain('solution');
  expect((await leftToLearn(round, true)).at(-1)).toMatch(/npx raft-lab kit solution 2C$/);
});

it('says nothing before full points', async () => {
  const round = await playedRound('vote-persisted-only-with-the-term', '2C.24');
  expect(await leftToLearn(round, true)).toEqual([]);
});
