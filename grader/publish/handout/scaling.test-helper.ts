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

export const page = readFileSync(join(ROOT, 'docs/teachers/scaling.md'), 'utf8');
export const [parallel = '', xargs = '', slurm = '', kubernetes = ''] = [
  ...page.matchAll(/^```\w+\n(.*?)^```/gms),
].map(([, code]) => code);
export const job: Job = parse(kubernetes);
export const [container] = job.spec.template.spec.containers;

export const folder = mkdtempSync(join(tmpdir(), 'raft-scaling-'));
export const bin = join(folder, 'node_modules/.bin');

export function installAsRaftLab(script: string): void {
  writeFileSync(join(bin, 'raft-lab'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

/** Runs lines of the page, and returns the lines that they print, sorted. */
export async function shell(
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
export function pod(index: number): Promise<string[]> {
  return shell(container?.args[0]?.replaceAll('/class/', './') ?? '', {
    JOB_COMPLETION_INDEX: `${index}`,
    SALT: 'a word',
    PATH: `${bin}:${process.env['PATH']}`,
  });
}
