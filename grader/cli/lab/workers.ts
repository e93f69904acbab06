/** The two places where the jobs of `raft-lab lab` can run: a pool of worker processes, or this process. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { buildProgram } from '../../grade/build.ts';
import { temporaryFolder } from '../../grade/process/cleanup.ts';
import { WorkQueue } from '../../grade/process/work-queue.ts';
import type { BatchHandler, RoundBatch } from '../../practice/round/batch.ts';
import { type JobRunner, pooledRunner, type Workers } from '../../practice/round/runner.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { isWasm } from '../../sandbox/compiled-code.ts';
import { bundlesOf, loadCode } from './lab-code.ts';
import { LabWorker } from './lab-worker.ts';

/** Plays in this process, where a debugger sees the code. */
export const inThisProcess: Workers = {
  open: async (folder, signal, mains = [RAFT_FILE]) =>
    localRunner(await loadCode(folder, mains), signal),
  close() {},
};

/** Runs batches in this process, one at a time. It yields before each, so that a key or a save can end the round. */
export function localRunner(doBatch: BatchHandler, signal: AbortSignal): JobRunner {
  const queue = new WorkQueue({ size: 1, open: () => null });
  return {
    size: 1,
    do: (batch, urgent = false) =>
      queue.run(
        async () => {
          await setImmediate(undefined, { signal });
          return doBatch(batch);
        },
        { urgent },
      ),
  };
}

/** Starts `size` workers. They live until `close`. */
export async function inWorkers(size: number): Promise<Workers> {
  const [program, specification] = await Promise.all([
    buildProgram('grader/cli/entries/lab-worker.ts'),
    readableSpec(),
  ]);
  const bundles = temporaryFolder();
  const workers = Array.from({ length: size }, () => new LabWorker(program, specification));
  const unused = [...workers];
  const queue = new WorkQueue({ size, open: () => unused.pop() ?? null });
  let versions = 0;

  /** Compiles a new version of the code into a file for the workers. Removing the file makes them drop its jobs. */
  async function open(
    folder: string,
    signal: AbortSignal,
    mains: readonly MainFile[] = [RAFT_FILE],
  ): Promise<JobRunner> {
    const bundled = await bundlesOf(folder, mains);
    signal.throwIfAborted();
    const file = join(bundles, `${++versions}.json`);
    writeFileSync(file, JSON.stringify(bundled));
    signal.addEventListener('abort', () => rmSync(file, { force: true }));
    const modules: readonly string[] = bundled.flatMap(([main, code]) =>
      isWasm(code) ? [main] : [],
    );
    const isModule = ({ workload, onOwnRaft }: RoundBatch): boolean =>
      modules.includes(workload.file) || (onOwnRaft === true && modules.includes(RAFT_FILE));
    return pooledRunner(
      { queue, size, isModule },
      signal,
      async (batch, worker, time) =>
        (await worker?.do({ file, batch }, signal, time, modules.length > 0)) ?? [],
    );
  }

  return {
    open,
    close() {
      void queue.close();
      for (const worker of workers) worker.close();
    },
  };
}
