/** The specification of lab 3: its weakenings, and the refinement of the ideal log. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import { modelJob, readServiceWeakenings, weakeningJob } from './models.ts';

const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
const weakenings = await readServiceWeakenings('spec');

/** Longer counterexamples take seconds each. `raft-lab spec --weakenings` finds them all. */
const STEPS_MAX = 10;

describe('the service with one mistake', () => {
  it.each(shard(weakenings.filter(({ steps }) => steps <= STEPS_MAX)))(
    '$name: breaks $violates after $steps steps',
    async (weakening) => {
      const { outcome } = search(await loadJob('spec', await weakeningJob('spec', weakening)));
      expect(outcome).toMatchObject({ property: weakening.violates });
      expect('trace' in outcome && outcome.trace.length).toBe(weakening.steps + 1);
    },
  );
});

it('a Raft that commits entries of older terms is not an ideal log', async () => {
  const job = await modelJob('spec', 'MCIdealLogFigure8');
  const wrong = read('Raft.tla').replace(/(?<=^OfOwnTerm\(s, index\) == ).*/m, 'TRUE');
  const { outcome } = search(await loadJob('spec', { ...job, modules: { 'Raft.tla': wrong } }));
  expect(outcome).toMatchObject({ property: 'RefinesIdealLog' });
});
