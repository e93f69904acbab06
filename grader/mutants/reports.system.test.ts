/** Whole reports, as a student reads them. */
import { expect, it } from 'vitest';
import { load } from '../grade/sandbox/load.ts';
import { firstReport } from './census.test-helper.ts';
import { codeOf } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';

it.each([
  'heartbeat-does-not-restart-the-timer',
  'no-vote-for-oneself-counted',
  'commit-stops-at-an-older-term',
  'match-index-outlives-the-term',
  'term-of-a-vote-answer-not-persisted',
  'current-term-in-the-snapshot',
])('the report of %s', { tags: 'renew' }, async (id) => {
  const mutant = mutantWith(id);
  const { rows } = firstReport(mutant, load(await codeOf(mutant)));
  await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot(`reports/${id}.txt`);
});
