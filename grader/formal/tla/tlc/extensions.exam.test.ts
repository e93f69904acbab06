/** The models and weakenings of the modules that extend `Raft.tla`. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import { readExtensionWeakenings, weakeningJob, withoutGoals } from './models.ts';

const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
const weakenings = await readExtensionWeakenings('spec');

it('each wrong operator has a row in the table and on the page', () => {
  const modules = ['Steady', 'Joint', 'Disk']
    .map((name) => read(`weakenings/${name}Weakenings.tla`))
    .join('');
  const wrong = modules.match(/^\w+(?=\(.*\) ==)/gm);
  expect(weakenings.flatMap(({ breaks }) => Object.values(breaks))).toEqual(wrong);
  const page = read('extensions.md').replace(/ +/g, ' ');
  for (const { name, breaks, violates, steps } of weakenings) {
    expect(page).toContain(
      `| \`${name}\` | \`${Object.keys(breaks)}\` | \`${violates}\` | ${steps} |`,
    );
  }
});

it.each(shard(weakenings))('$name breaks $violates after $steps steps', async (weakening) => {
  const { outcome } = search(await loadJob('spec', await weakeningJob('spec', weakening)));
  expect(outcome).toMatchObject({ property: weakening.violates });
  expect('trace' in outcome && outcome.trace.length).toBe(weakening.steps + 1);
});

it.each(weakenings.filter(({ guide }) => guide))(
  '$guide breaks nothing by itself',
  async (weakening) => {
    const job = withoutGoals(await weakeningJob('spec', { ...weakening, breaks: {} }));
    expect(search(await loadJob('spec', job)).outcome.kind).toBe('holds');
  },
);
