import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse } from 'yaml';
import { ROOT } from '../../sandbox/root.ts';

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

const readDoc = (path: string): string => readFileSync(join(ROOT, 'docs', path), 'utf8');

export const page = readDoc('teachers/scaling.md');
export const [parallel = '', xargs = ''] = [...page.matchAll(/^```\w+\n(.*?)^```/gms)].map(
  ([, code]) => code,
);
export const slurm = readDoc('examples/grade.sbatch');
export const job: Job = parse(readDoc('examples/grade-job.yaml'));
export const [container] = job.spec.template.spec.containers;

export const folder = mkdtempSync(join(tmpdir(), 'raft-scaling-'));
export const bin = join(folder, 'bin');

export function installAsRaftLab(script: string): void {
  writeFileSync(join(bin, 'raft-lab'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

/** Runs a recipe with `raft-lab` on the path, and returns the lines that it prints, sorted. */
export async function shell(
  script: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  const { stdout } = await execa('bash', ['-c', script], {
    cwd: folder,
    env: { PARALLEL_HOME: folder, PATH: `${bin}:${process.env['PATH']}`, ...env },
    stdin: 'ignore',
  });
  return stdout.split('\n').sort();
}

/** Runs the script of one pod. The folder stands for the volume. */
export function pod(index: number): Promise<string[]> {
  return shell(container?.args[0]?.replaceAll('/class/', './') ?? '', {
    JOB_COMPLETION_INDEX: `${index}`,
    SALT: 'a word',
  });
}
