import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../../labs/optional.ts';
import { playGradings } from '../../../mutants/gradings.ts';
import { writeFiles } from '../../../output/folder.ts';
import { SERVICE_FILE } from '../../../run/lab.ts';
import { bundle } from '../../../sandbox/compile/bundle.ts';
import { shard } from '../../../testing/exam.test-helper.ts';
import { raftLab } from '../../../testing/run.test-helper.ts';
import {
  goServiceStages,
  goStages,
  lateGoStages,
  lateStages,
  raftIds,
  stages,
} from './solution.test-helper.ts';

const raftStages = [...stages.filter(({ ids }) => ids === raftIds), ...goStages];

describe.each(shard(raftStages))(
  'the Raft of $lab in $language',
  ({ lab, folder, solved, next }) => {
    // With all seeds, these gradings would take minutes.
    const grade = (...what: readonly string[]) =>
      raftLab('grade', folder, '--seeds', '1', '--sandbox', 'none', ...what);

    it('has full points in its lab, and in those before it', async () => {
      const { text } = await grade('--lab', ...solved);
      const full = [...text.matchAll(/^Lab (\w+) .*: 100 of 100 points$/gm)].map(([, id]) => id);
      expect(full, text).toEqual(solved);
    });

    it('fails the first scenario of the next lab', async () => {
      const { text } = await grade('--scenario', `${next}.1`);
      // Lab 2C has no stub of its own.
      expect(text).toMatch(lab === '2B' ? /^FAIL 2C\.1 .*durability/m : /^FAIL .*not written yet/m);
    });
  },
);

it.each(shard([...lateStages, ...lateGoStages], []))(
  'the Raft of $lab in $language has full points in it',
  async ({ lab, folder }) => {
    const { text } = await raftLab('grade', folder, '--seeds=1', '--sandbox=none', '--lab', lab);
    expect(text).toContain('100 of 100 points');
  },
);

// In this process and without the searches, because four gradings by the command would take half a minute.
it.each(shard(stages.filter(({ ids }) => ids !== raftIds)))(
  'the service of $lab passes the scenarios up to its lab, and not those of the next lab',
  async ({ folder, solved, next }) => {
    const scenarios = allLabs.flatMap((lab) => lab.scenarios);
    const plan = {
      bundle: await bundle(folder, { main: SERVICE_FILE }),
      only: scenarios.filter(({ search }) => search === undefined).map(({ id }) => id),
      bases: [1],
      seeds: 1,
    };
    const failuresIn = (ids: readonly string[]) =>
      playGradings({ ...plan, labs: ids, extent: 'brief' }, allLabs, () => null)[0]?.failures;
    expect(failuresIn(solved)).toEqual([]);
    if (next !== '') expect(failuresIn([next])).toHaveLength(1);
  },
);

it.each(shard(goServiceStages))(
  'the service of $lab in Go has full points up to its lab, and not in the next one',
  async ({ folder, solved, next }) => {
    const labs = ['--lab', ...solved, ...(next === '' ? [] : [next])];
    const { text } = await raftLab('grade', folder, '--seeds=1', '--sandbox=none', ...labs);
    expect(text.match(/(?<=^Lab )\w+(?= .*: 100 of 100 points$)/gm), text).toEqual(solved);
  },
);

it.each(shard(goStages.slice(1, 2), []))(
  'with --base, two users of $lab in Go are not similar',
  async ({ files, folder: base }) => {
    const folder = mkdtempSync(join(tmpdir(), 'go-base-'));
    for (const student of ['ada', 'bob']) await writeFiles(join(folder, 'class', student), files);
    const out = join(folder, 'results');
    const options = ['--scenario=2A.6', '--seeds=1', '--sandbox=none', '--jobs=1'];
    await raftLab(
      'class',
      'grade',
      join(folder, 'class'),
      ...options,
      '--out',
      out,
      '--base',
      base,
    );
    // Nothing is left of their code without the base.
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toContain(
      'Fewer than two submissions have enough code to compare',
    );
  },
);
