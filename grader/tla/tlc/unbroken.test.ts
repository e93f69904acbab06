import { describe, expect, it } from 'vitest';
import { sample, TEST_ALL } from '../../all-cases.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import { modelJob, weakeningJob } from './models.ts';
import { safetyWeakenings } from './weakenings.test-helper.ts';

const weakenings = await safetyWeakenings();

it.runIf(TEST_ALL).each(['MCElected', 'MCFigure8', 'MCElection'])('%s holds', async (name) => {
  const { outcome } = search(await loadJob('spec', await modelJob('spec', name)));
  expect(outcome.kind).toBe('holds');
});

it('a leader that never sets nextIndex below matchIndex can be stuck', async () => {
  const job = await modelJob('spec', 'MCNewDisk');
  expect(search(await loadJob('spec', job)).outcome.kind).toBe('holds');
  const config = job.config.replace('<- BackByOne', '<- MCRetryIndexes');
  const { outcome } = search(await loadJob('spec', { ...job, config }));
  expect(outcome).toMatchObject({ property: 'NobodyIsStuck' });
});

/** Searches of models with five servers take longer. TLC checks these weakenings in `models.test.ts`. */
const small = weakenings.filter(({ constants }) => !constants['Server']?.includes('s5'));

describe('the specification with one mistake', () => {
  it.each(sample(small, 3))('$name: breaks $violates after $steps steps', async (weakening) => {
    const { outcome } = search(await loadJob('spec', await weakeningJob('spec', weakening)));
    expect(outcome).toMatchObject({ property: weakening.violates });
    expect('trace' in outcome && outcome.trace.length).toBe(weakening.steps + 1);
  });
});

describe('the same model without the mistake', () => {
  it.each(sample(small, 3))('$name: breaks no property', async (weakening) => {
    // `Replications` decides what a leader may send. The mistake needs it, but it is correct itself.
    const { Replications } = weakening.breaks;
    const right = { ...weakening, breaks: Replications === undefined ? {} : { Replications } };
    const guided = weakening.guide !== undefined;
    const { outcome, counts } = search(await loadJob('spec', await weakeningJob('spec', right)), {
      stateLimit: guided ? 3_000 : 500,
    });
    expect(['holds', 'limit']).toContain(outcome.kind);
    if (guided) expect(counts.depth).toBeGreaterThan(weakening.steps / 2);
  });
});
