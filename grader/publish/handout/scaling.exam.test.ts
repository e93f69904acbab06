import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import {
  bin,
  folder,
  installAsRaftLab,
  page,
  parallel,
  pod,
  shell,
  xargs,
} from './scaling.test-helper.ts';

const [merge = ''] = /(?<=^ {4})raft-lab class merge .*/m.exec(page) ?? [];
mkdirSync(bin, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

const hasParallel = !(await execa('sh', ['-c', 'command -v parallel'], { reject: false })).failed;

describe('the merged grades equal those of one machine', () => {
  const salt = { RAFT_LAB_SALT: 'a word' };
  const grades = (results: string): string =>
    readFileSync(join(folder, results, 'grades.csv'), 'utf8');

  function handIn(name: string, edit: (election: string) => string): void {
    const election = join(folder, 'submissions', name, 'election.ts');
    cpSync(join(ROOT, 'reference'), join(folder, 'submissions', name), { recursive: true });
    writeFileSync(election, edit(readFileSync(election, 'utf8')));
  }

  beforeAll(async () => {
    if (shard([...recipes], []).length === 0) return;
    // The real grader, but on two scenarios.
    installAsRaftLab(`[ "$2" = grade ] && set -- "$@" --scenario 2A.1 2A.11
      exec node '${join(ROOT, 'grader/cli/raft-lab.mjs')}' "$@"`);
    handIn('right', (text) => text);
    handIn('wrong', (text) => text.replace(/const voteFree = .*;/, 'const voteFree = true;'));
    handIn('broken', (text) => `${text}\nexport const = 1;`);
    await shell('raft-lab class grade submissions --out one-machine', salt);
    expect(grades('one-machine')).toMatch(/^broken,7,0,.*^right,7,7,.*^wrong,7,[0-6]/ms);
  });

  const recipes = new Map<string, () => Promise<unknown>>([
    ['xargs', () => shell(xargs, salt)],
    ['Kubernetes', () => Promise.all([0, 1, 2, 3].map(pod))],
  ]);
  if (hasParallel) recipes.set('GNU parallel', () => shell(parallel, salt));

  it.each(shard([...recipes], []))('%s', async (_, gradeParts) => {
    await shell('rm -rf results results-?');
    await gradeParts();
    await shell(merge);
    expect(grades('results')).toBe(grades('one-machine'));
  });
});
