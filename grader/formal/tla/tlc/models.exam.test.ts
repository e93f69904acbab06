import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { describe, expect, it, vi } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { watched } from './goals.ts';
import { canBeLinked, linked } from './linked.ts';
import { modelJob, modelNames, readWeakenings, weaken, weakeningJob } from './models.ts';
import { runTlc } from './run.ts';

const weakenings = await readWeakenings('spec');
const raft = readFileSync('spec/Raft.tla', 'utf8');
const broken = readFileSync('spec/weakenings/Weakenings.tla', 'utf8');

describe('the table of weakenings', () => {
  it('names each once', () => {
    const names = weakenings.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
  });

  for (const weakening of weakenings) {
    it(`${weakening.name} names existing definitions, and an existing model`, async () => {
      const models = await modelNames('spec');
      expect(models).toContain(weakening.model);
      for (const [of, by] of Object.entries(weakening.breaks)) {
        expect(raft).toMatch(new RegExp(`^${of}(\\([^)]*\\))? +==`, 'm'));
        expect(broken).toMatch(new RegExp(`^${by}(\\([^)]*\\))? ==`, 'm'));
      }
      const { config } = await weakeningJob('spec', weakening);
      expect(config).toMatch(new RegExp(`^(    |INVARIANT |PROPERTY )${weakening.violates}$`, 'm'));
    });
  }

  it('uses every operator of the module', () => {
    const defined = [...broken.matchAll(/^(\w+)\([^)]*\) ==/gm)].map(([, name]) => name);
    const used = weakenings.flatMap(({ breaks }) => Object.values(breaks));
    expect(defined.filter((name) => name !== undefined && !used.includes(name))).toEqual([]);
  });

  it('does not change a number that the model does not have', () => {
    const [first] = weakenings;
    if (first === undefined) throw new Error('there are no weakenings');
    const odd = { ...first, constants: { Moons: '2' } };
    expect(() => weaken('CONSTANTS\n    Suns = 1\n', odd)).toThrow('has no Moons');
  });
});

/** Each start of TLC takes seconds: `npx raft-lab spec tlc --weakenings` runs them all. */
const STEPS_MAX = 3;

const hasJava = execaSync('java', ['-version'], { reject: false }).exitCode === 0;
const jar = process.env['TLA2TOOLS_JAR'] ?? '';
if (hasJava && jar !== '') {
  describe('TLC', () => {
    it('shares no folder for temporary files with another TLC', async () => {
      vi.stubEnv('JAVA_TOOL_OPTIONS', '-Djava.io.tmpdir=/does/not/exist');
      const out = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
      const run = await runTlc('spec', out, await modelJob('spec', 'MCNewDisk'), {
        jar,
        workers: 1,
      });
      await rm(out, { recursive: true });
      vi.unstubAllEnvs();
      expect(run.ending.kind, run.output).toBe('holds');
    });

    it.each([1, 2])('with %i workers, a model that misses a goal fails', async (workers) => {
      const out = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
      const model = await modelJob('spec', 'MCTwoEarlyChanges');
      const plain = { ...model, config: model.config.replace('{"', '{"NoNewServerLeads", "') };
      const { job, missed } = await watched('spec', plain);
      const run = await runTlc('spec', out, workers === 1 ? plain : job, { jar, workers });
      await rm(out, { recursive: true });
      if (workers === 1) expect(run.output).toContain('<<"Never refuted:", {"NoNewServerLeads"}>>');
      else expect(missed(run.output)).toEqual(['NoNewServerLeads']);
    });

    it.each(shard(['MCRules', 'MCSnapshotOverConflict']))(
      'passes the link to the proof in %s',
      async (name) => {
        const out = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
        const model = await modelJob('spec', name);
        const few = { ...model, config: model.config.replace(/Cases = \d+/, 'Cases = 22') };
        const run = await runTlc('spec', out, canBeLinked(few) ? linked(few) : few, {
          jar,
          workers: 1,
        });
        await rm(out, { recursive: true });
        expect(run.ending.kind, run.output).toBe('holds');
      },
    );

    for (const weakening of shard(weakenings.filter(({ steps }) => steps <= STEPS_MAX))) {
      it(`finds ${weakening.name}`, async () => {
        const out = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
        const job = await weakeningJob('spec', weakening);
        const { ending, output } = await runTlc('spec', out, job, { jar, workers: 1 });
        await rm(out, { recursive: true });
        if (ending.kind !== 'violated')
          expect.fail(`${weakening.violates} should be violated:\n${output}`);
        if (weakening.checks !== undefined) return;
        expect(ending.property).toBe(weakening.violates);
        expect(ending.trace.length).toBe(weakening.steps + 1);
      });
    }
  });
} else {
  console.log('NOT CHECKED: that TLC finds the weakenings (no Java, or no TLA2TOOLS_JAR).');
}
