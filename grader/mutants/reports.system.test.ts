/** Whole reports, as a student reads them. */
import { expect, it } from 'vitest';
import { load } from '../sandbox/load/load.ts';
import { codeOf } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';
import { firstReport } from './reports/census.test-helper.ts';

it.each([
  ['heartbeat-does-not-restart-the-timer', '2A.25'],
  ['no-vote-for-oneself-counted', '2A.6'],
  ['commit-stops-at-an-older-term', '2B.40'],
  ['match-index-outlives-the-term', '2B.33'],
  ['term-of-a-vote-answer-not-persisted', '2C.27'],
  ['current-term-in-the-snapshot', '2D.51'],
])('the report of %s', { tags: 'renew' }, async (id, scenario) => {
  const mutant = mutantWith(id);
  const { rows } = firstReport(mutant, load(await codeOf(mutant)), scenario);
  await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot(`reports/${id}.txt`);
});

it('marks a step of the accused server, also after a forbidden message of another', async () => {
  const [first, second] = [mutantWith('no-pre-vote'), mutantWith('changes-during-transfer')];
  const mutant = { ...second, edits: [...first.edits, ...second.edits] };
  const { text, rows } = firstReport(mutant, load(await codeOf(mutant)), '2F.21');
  const [accused] = /^s\d(?= accepted a configuration)/.exec(text) ?? expect.fail(text);
  expect(rows.find((row) => row.includes('> #'))).toContain(`: ${accused} (leader`);
});
