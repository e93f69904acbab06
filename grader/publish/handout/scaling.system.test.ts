import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../../grade/root.ts';

interface Job {
  readonly spec: {
    readonly completions: number;
    readonly completionMode: string;
    readonly template: {
      readonly spec: {
        readonly restartPolicy: string;
        readonly containers: readonly {
          readonly image: string;
          readonly args: readonly string[];
        }[];
      };
    };
  };
}

const page = readFileSync(join(ROOT, 'docs/scaling.md'), 'utf8');
const [parallel = '', xargs = '', slurm = '', kubernetes = ''] = [
  ...page.matchAll(/^```\w+\n(.*?)^```/gms),
].map(([, code]) => code);
const [merge = ''] = /(?<=^ {4})\S*raft-lab class merge .*/m.exec(page) ?? [];
const job: Job = parse(kubernetes);
const [container] = job.spec.template.spec.containers;

const folder = mkdtempSync(join(tmpdir(), 'raft-scaling-'));
const bin = join(folder, 'node_modules/.bin');
mkdirSync(bin, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

function installAsRaftLab(script: string): void {
  writeFileSync(join(bin, 'raft-lab'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

/** Runs lines of the page, and returns the lines that they print, sorted. */
async function shell(
  script: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  const { stdout } = await execa('bash', ['-c', script], {
    cwd: folder,
    env: { PARALLEL_HOME: folder, ...env },
    stdin: 'ignore',
  });
  return stdout.split('\n').sort();
}

/** Runs the script of one pod. The image has `raft-lab` on its path, and the folder stands for the volume. */
function pod(index: number): Promise<string[]> {
  return shell(container?.args[0]?.replaceAll('/class/', './') ?? '', {
    JOB_COMPLETION_INDEX: `${index}`,
    SALT: 'a word',
    PATH: `${bin}:${process.env['PATH']}`,
  });
}

describe('the recipes name each part once', () => {
  beforeAll(() => installAsRaftLab('echo "$*"'));
  const parts = ['1', '2', '3', '4'];
  const command = (part: string): string =>
    `class grade submissions --shard ${part}/4 --out results-${part} --jobs 1 --resume`;

  it('xargs', async () => {
    expect(await shell(xargs)).toEqual(parts.map(command));
  });

  it('GNU parallel', () => {
    expect(parallel).toContain(` "node_modules/.bin/raft-lab ${command('{}')}" ::: 1 2 3 4\n`);
  });

  it('Slurm, which .ci/slurm runs', async () => {
    expect(slurm).toMatch(/^#SBATCH --array=1-4$/m);
    for (const part of parts) {
      const env = { SLURM_ARRAY_TASK_ID: part, SLURM_CPUS_PER_TASK: '1' };
      expect(await shell(slurm, env)).toEqual([command(part)]);
    }
  });

  it('Kubernetes, with the image that the page builds', async () => {
    expect(job.spec).toMatchObject({ completionMode: 'Indexed', completions: 4 });
    // backoffLimitPerIndex needs this policy.
    expect(job.spec.template.spec.restartPolicy).toBe('Never');
    expect(page).toContain(`docker build --tag ${container?.image} .`);
    for (const [index, part] of parts.entries()) {
      const [line] = await pod(index);
      expect(line).toContain(`--shard ${part}/4 --out ./results-${part} `);
      expect(line).toContain('--salt a word');
    }
  });
});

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
    // The real grader, but on two scenarios.
    installAsRaftLab(`[ "$2" = grade ] && set -- "$@" --scenario 2A.1 2A.11
      exec node '${join(ROOT, 'grader/cli/raft-lab.mjs')}' "$@"`);
    handIn('right', (text) => text);
    handIn('wrong', (text) => text.replace(/const voteFree = .*;/, 'const voteFree = true;'));
    handIn('broken', (text) => `${text}\nexport const = 1;`);
    await shell('node_modules/.bin/raft-lab class grade submissions --out one-machine', salt);
    expect(grades('one-machine')).toMatch(/^broken,7,0,.*^right,7,7,.*^wrong,7,[0-6]/ms);
  });

  const recipes = new Map<string, () => Promise<unknown>>([
    ['xargs', () => shell(xargs, salt)],
    ['Kubernetes', () => Promise.all([0, 1, 2, 3].map(pod))],
  ]);
  if (hasParallel) recipes.set('GNU parallel', () => shell(parallel, salt));

  it.each([...recipes])('%s', async (_, gradeParts) => {
    await shell('rm -rf results results-?');
    await gradeParts();
    await shell(merge);
    expect(grades('results')).toBe(grades('one-machine'));
  });
});
