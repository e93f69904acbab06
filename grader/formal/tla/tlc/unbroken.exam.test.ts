import { describe, expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import { modelJob, weakeningJob } from './models.ts';
import { safetyWeakenings } from './weakenings.test-helper.ts';

const weakenings = await safetyWeakenings();

it('a leader that never sets nextIndex below matchIndex can be stuck', async () => {
  const job = await modelJob('spec', 'MCNewDisk');
  expect(search(await loadJob('spec', job)).outcome.kind).toBe('holds');
  const config = job.config.replace('<- BackByOne', '<- MCRetryIndexes');
  const { outcome } = search(await loadJob('spec', { ...job, config }));
  expect(outcome).toMatchObject({ property: 'NobodyIsStuck' });
});

/** Searches of models with five servers take longer. `default-check.exam.test.ts` has these weakenings. */
const small = weakenings.filter(({ constants }) => !constants['Server']?.includes('s5'));

describe('the specification with one mistake', () => {
  it.each(shard(small))('$name: breaks $violates after $steps steps', async (weakening) => {
    const { outcome } = search(await loadJob('spec', await weakeningJob('spec', weakening)));
    expect(outcome).toMatchObject({ property: weakening.violates });
    expect('trace' in outcome && outcome.trace.length).toBe(weakening.steps + 1);
  });
});

/** The default check plays the guides without the mistakes. Many of the other weakenings share a model. */
const rightJobs = await Promise.all(
  small
    .filter(({ guide }) => guide === undefined)
    .map(({ breaks: { Replications }, ...weakening }) =>
      // `Replications` decides what a leader may send. The mistake needs it, but it is correct itself.
      weakeningJob('spec', { ...weakening, breaks: Replications ? { Replications } : {} }),
    ),
);

describe('the same model without the mistake', () => {
  const distinct = [...new Map(rightJobs.map((job) => [job.config, job])).values()];
  it.each(shard(distinct))('$name: breaks no property', async (job) => {
    const { outcome } = search(await loadJob('spec', job), { stateLimit: 250 });
    expect(['holds', 'limit']).toContain(outcome.kind);
  });
});
