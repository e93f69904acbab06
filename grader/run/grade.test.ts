import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { readResults } from '../class/formats/read-results.ts';
import { filesOfRelease } from '../testing/releases/releases.test-helper.ts';
import { gradeLab } from './grade.ts';

it('the forfeit of a lab is what its cap cost', () => {
  const scenarios = readResults(readFileSync(filesOfRelease('0.3.2')('grade.json'))).labs.flatMap(
    (lab) => lab.scenarios,
  );
  const [lab] = labs;
  if (lab === undefined) throw new Error('there is no lab');
  expect(gradeLab(lab, scenarios)).toMatchObject({
    earned: 70,
    forfeit: { points: 12, scenario: '2A.3', rule: { id: 'one-vote-per-term' } },
  });
  expect(gradeLab(lab, scenarios.slice(0, 1)).forfeit).toBe(null);
});
