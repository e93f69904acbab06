/** Random terms in real repositories, from the downloads to the gradebook. `policy.system.test.ts` runs many more without Git. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { labs } from '../../../labs/index.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { newFolder } from '../samples.test-helper.ts';
import { git, RAFTS, writeRepository } from './repository.test-helper.ts';
import { nth } from './results.test-helper.ts';
import * as stories from './story.test-helper.ts';
import { DUE, iso, LABS, type StoryCommit } from './story.test-helper.ts';

const KINDS = ['broken', 'idle', 'unsafe', 'electing', 'correct'] as const;
const SCENARIOS = ['2A.1', '2A.11', '2B.1'];
const GROUPS = 8;

/** Each repository is that of two partners, such as `a3` and `b3`. Only the second can have an extension. */
const extensionOf = (login: string): number =>
  /b\d*[02468]$/.test(login) ? stories.EXTENSION_DAYS : 0;
const membersOf = (group: number): string[] => [`a${group}`, `b${group}`];
const LOGINS = Array.from({ length: GROUPS }, (_, group) => membersOf(group)).flat();

function newTerm(budgetDays: number): string {
  const term = newFolder();
  const rules = LABS.map((id) => {
    const all = nth(labs.filter((lab) => lab.id === id)).scenarios.map((one) => one.id);
    return [id, { due: iso(DUE[id]), drop: all.filter((one) => !SCENARIOS.includes(one)) }];
  });
  const extensions = Object.fromEntries(
    LOGINS.filter(extensionOf).map((login) => [login, extensionOf(login)]),
  );
  const late = { percentPerDay: 10, daysMax: stories.DAYS_MAX, budgetDays, extensions };
  writeFileSync(
    join(term, 'course.yaml'),
    stringify({ version: 5, labs: Object.fromEntries(rules), late }),
  );
  return term;
}

async function raftLab(cwd: string, line: string) {
  const words = [resolve('grader/cli/raft-lab.mjs'), ...line.split(' ')];
  const { exitCode, all } = await execa(process.execPath, words, { cwd, reject: false, all: true });
  expect([0, 3], all).toContain(exitCode);
  return all;
}

const QUICK = '--seed 1 --seeds 1 --traces 1 --sandbox none';

function rowsIn(file: string): Record<string, string>[] {
  return papa.parse<Record<string, string>>(readFileSync(file, 'utf8'), {
    header: true,
    skipEmptyLines: true,
  }).data;
}

/** Grades each kind of Raft by itself, without any history. */
async function measurePoints(): Promise<stories.ModelRules['pointsOf']> {
  const term = newTerm(0);
  for (const [at, kind] of KINDS.entries()) {
    for (const [path, text] of Object.entries(RAFTS[kind])) {
      mkdirSync(join(term, `kinds/student${at}`, path, '..'), { recursive: true });
      writeFileSync(join(term, `kinds/student${at}`, path), text);
    }
  }
  const points = { '2A': [0], '2B': [0] };
  for (const lab of LABS) {
    await raftLab(term, `class grade kinds --lab ${lab} ${QUICK}`);
    points[lab] = rowsIn(join(term, `results-${lab}/grades.csv`)).map(({ earned }) =>
      Number(earned),
    );
  }
  expect([points['2A'].slice(-2), points['2B'].slice(-2)]).toEqual([
    [100, 100],
    [0, 100],
  ]);
  const loading: readonly string[] = KINDS.slice(1);
  return (kind, lab) =>
    loading.includes(kind) ? nth(points[lab], loading.indexOf(kind) + 1) : null;
}

/** Returns a function that clones each repository as it was at some time, as Classroom 50 does. */
function serve(all: readonly (readonly StoryCommit[])[]): (folder: string, time: number) => void {
  const origins = all.map((story) => {
    const origin = newFolder();
    const commits = story.map(({ kind, time, parents }, at) => ({
      ...{ time: iso(time), parents },
      files: { ...RAFTS[kind as keyof typeof RAFTS], 'NOTES.md': `${at}` },
    }));
    return { origin, story, ids: writeRepository(origin, commits) };
  });
  return (folder, time) => {
    for (const [group, { origin, story, ids }] of origins.entries()) {
      git(origin, `update-ref refs/heads/main ${ids[nth(stories.branchAt(story, time))]}`);
      git(origin, ['clone', '--quiet', '--no-local', '.', join(folder, `cs520-raft-a${group}`)]);
    }
    const rows = all.flatMap((_, group) => membersOf(group).map((login) => `${login},,a${group}`));
    writeFileSync(
      join(folder, 'scores.csv'),
      ['username,submission_tag,group', ...rows].join('\n'),
    );
  };
}

it.each(shard([0, 3], []))(
  'each grade is that of the model, or waits because of a false date, with a budget of %i days',
  async (budgetDays) => {
    const pointsOf = await measurePoints();
    const classes = fc.array(stories.stories(KINDS), { minLength: GROUPS, maxLength: GROUPS });
    const property = fc.asyncProperty(classes, async (all) => {
      const [term, download] = [newTerm(budgetDays), serve(all)];
      for (const lab of LABS) {
        for (const time of stories.downloadsOf(lab)) {
          download(join(term, `${time}`), time);
          await raftLab(
            term,
            `class grade ${time} --lab ${lab} --downloaded ${iso(time)} ${QUICK}`,
          );
        }
      }
      const said = await raftLab(term, 'class gradebook --out grades.csv');
      const grades = rowsIn(join(term, 'grades.csv')).map(({ login, counts }) => [login, counts]);
      const expected = all.flatMap((story, group) =>
        membersOf(group).map((login) => {
          const rules = { pointsOf, budgetDays, extensionDays: extensionOf(login) };
          const { honest, credulous } = stories.modelTotals(story, rules);
          return [login, credulous > honest ? 'not graded' : `${honest}`];
        }),
      );
      expect(Object.fromEntries(grades), said).toEqual(Object.fromEntries(expected));
    });
    // Each class has eight random stories. To shrink one would take hours.
    await fc.assert(property, {
      numRuns: 1,
      endOnFailure: true,
      seed: (fc.readConfigureGlobal().seed ?? 0) + budgetDays,
    });
  },
  LONG_MS,
);
