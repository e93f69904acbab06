import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import { READY } from '../sandbox/process/frames.ts';
import type { RunJob } from './jobs.ts';
import { Pool, type PoolOptions } from './pool.ts';

export const job: RunJob = { kind: 'play', scenario: '2A.1', seed: 1, checkDeterminism: false };

const bundle = { name: 'x', code: '', sourceMap: '', insertions: [] };

/** A pool with one process that runs this script, like a submission that has escaped. */
export async function poolOf(
  script: string,
  sandbox: SandboxLevel,
  limits: Partial<
    Pick<PoolOptions, 'memoryMb' | 'processorMs' | 'runMs' | 'size' | 'planned'>
  > = {},
): Promise<Pool> {
  const program = join(await mkdtemp(join(tmpdir(), 'raft-program-')), 'program.mjs');
  await writeFile(program, `(await import('node:fs')).writeSync(3, '${READY}');\n${script}`);
  const rafts = { bundle, beside: null, sandbox };
  return new Pool({ program, rafts, size: 1, silentMs: 3_000, ...limits });
}

/** The verdict and the text of a run. */
export async function endOf(script: string, sandbox?: SandboxLevel): Promise<string | undefined> {
  const [end] = await endsOf(script, { sandbox });
  return end;
}

/** The same for several runs in one process. */
export async function endsOf(
  script: string,
  {
    runs = 1,
    sandbox = 'process',
    ...limits
  }: {
    readonly runs?: number;
    readonly sandbox?: SandboxLevel | undefined;
  } & Pick<PoolOptions, 'memoryMb' | 'processorMs' | 'runMs'>,
): Promise<string[]> {
  const pool = await poolOf(script, sandbox, limits);
  try {
    const ends: string[] = [];
    for (let run = 1; run <= runs; run++) {
      const { result } = await pool.do(job);
      ends.push(`${result.verdict}: ${result.text}`);
    }
    return ends;
  } finally {
    pool.close();
  }
}

/**
 * A script that answers a job with a frame.
 *
 * @param token - The code for the first 16 bytes, where the grader expects its token.
 */
export const writes = (token: string, value: unknown): string => `
  import { writeSync } from 'node:fs';
  process.stdin.once('data', (asked) => {
    const body = Buffer.from(${JSON.stringify(JSON.stringify(value))});
    const length = Buffer.alloc(4);
    length.writeUInt32BE(body.length);
    writeSync(3, Buffer.concat([${token}, length, body]));
  });`;

export const KNOWN = 'asked.subarray(0, 16)';
