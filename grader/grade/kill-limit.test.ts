import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { labWith } from '../run/lab.ts';
import { isKilled, isNotPlayed, resultWithoutRun } from '../run/verdict.ts';
import { KillLimit } from './kill-limit.ts';

// A word has the seeds of one scenario: k is killed, p passes, and - is left out.
it.each([
  ['two kills cost two runs', '2B.2 2B.3', 'kpkp pppp', 'kpkp pppp'],
  ['later kills end only their scenario', '2B.2 2B.3 2B.4', 'kkkp pppp pkpp', 'kkk- pppp pk--'],
  ['a basic scenario ends its lab', '2D.1 2D.2 2D.8', 'kkkp pppp pppp', 'kkk- ---- ----'],
  [
    'the steps before a basic scenario go on',
    '2B.1 2B.2 2B.10',
    'kkkp pppp pppp',
    'kkk- ---- pppp',
  ],
  ['a basic scenario that can pass goes on', '2B.3 2B.1 2B.2', 'kkkk kpkk pppp', 'kkk- kpkk pppp'],
  ['one seed is enough', '2A.2 2A.3 2A.1 2A.4', 'k k k p', 'k k k -'],
])('%s', (_, ids, played, expected) => {
  const lab = labWith(labs, ids.slice(0, ids.indexOf(' ')));
  const limit = new KillLimit({ lab, seedChoice: { firstSeed: 1, seeds: played.indexOf(' ') } });
  const counted = ids.split(' ').map((scenario, at) =>
    [...(played.split(' ')[at] ?? '')].map((letter, index) => {
      const run = { scenario, seed: index + 1 };
      const killed = resultWithoutRun(run, 'endless loop', 'restart never returns', 'killed');
      const result = limit.count(letter === 'k' ? killed : resultWithoutRun(run, 'passed', ''));
      if (isNotPlayed(result)) return '-';
      return isKilled(result) ? 'k' : 'p';
    }),
  );
  expect(counted.map((letters) => letters.join('')).join(' ')).toBe(expected);
});
