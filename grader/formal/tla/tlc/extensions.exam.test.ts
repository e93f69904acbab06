/** The models and weakenings of the modules that extend `Raft.tla`. */
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSlow, shard } from '../../../testing/exam.test-helper.ts';
import { search } from '../check/search.ts';
import { loadJob } from './embedded.ts';
import {
  type Job,
  modelJob,
  readExtensionWeakenings,
  weakeningJob,
  withoutGoals,
} from './models.ts';
import { runTlc } from './run.ts';

const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
const weakenings = await readExtensionWeakenings('spec');

it('each wrong operator has a row in the table and on the page', () => {
  const modules = ['Steady', 'Joint', 'Disk', 'Chunks']
    .map((name) => read(`weakenings/${name}Weakenings.tla`))
    .join('');
  const wrong = modules.match(/^\w+(?=\(.*\) ==)/gm);
  expect(weakenings.flatMap(({ breaks }) => Object.values(breaks))).toEqual(wrong);
  const page = read('weakenings.md').replace(/ +/g, ' ');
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

describeSlow('snapshots in chunks', () => {
  const ofChunks = weakenings.filter(({ model }) => model.startsWith('MCChunks'));

  it.each(ofChunks)('$name also breaks the refinement', async (weakening) => {
    const job = await weakeningJob('spec', { ...weakening, checks: ['RefinesRaft'] });
    expect(search(await loadJob('spec', job)).outcome).toMatchObject({ property: 'RefinesRaft' });
  });

  const jar = process.env['TLA2TOOLS_JAR'] ?? '';
  if (jar === '') return console.log('NOT CHECKED: the chunks with TLC (no TLA2TOOLS_JAR).');

  async function tlc(job: Job) {
    const out = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
    const run = await runTlc('spec', out, job, { jar, workers: 1 });
    await rm(out, { recursive: true });
    return run;
  }

  it.each(['MCChunks', 'MCChunksLeaders'])(
    'TLC passes %s, with the states on the page',
    async (name) => {
      const { ending, counts, output } = await tlc(await modelJob('spec', name));
      expect(ending.kind, output).toBe('holds');
      const states = counts?.distinct.toLocaleString('en-US');
      expect(read('extensions.md')).toMatch(new RegExp(`^\\| ${name} .*\\| ${states} +\\|$`, 'm'));
    },
  );

  it.each(ofChunks)('TLC finds $name', async (weakening) => {
    const { ending, output } = await tlc(await weakeningJob('spec', weakening));
    expect(ending, output).toMatchObject({ kind: 'violated', property: weakening.violates });
    expect('trace' in ending && ending.trace.length).toBe(weakening.steps + 1);
  });
});
