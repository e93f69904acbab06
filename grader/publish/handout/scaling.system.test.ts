import { mkdirSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  bin,
  container,
  folder,
  installAsRaftLab,
  job,
  page,
  parallel,
  pod,
  shell,
  slurm,
  xargs,
} from './scaling.test-helper.ts';

mkdirSync(bin, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

describe('the recipes name each part once', () => {
  beforeAll(() => installAsRaftLab('echo "$*"'));
  const parts = ['1', '2', '3', '4'];
  const command = (part: string): string =>
    `class grade submissions --shard ${part}/4 --out results-${part} --jobs 1 --resume`;

  it('xargs', async () => {
    expect(await shell(xargs)).toEqual(parts.map(command));
  });

  it('GNU parallel', () => {
    expect(parallel).toContain(` "raft-lab ${command('{}')}" ::: 1 2 3 4\n`);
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
