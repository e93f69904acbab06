/** The places where the jobs of `raft-lab lab` run: warm workers on all cores, or this process. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { readableSpec } from '../../conformance/spec-source.ts';
import { buildProgram } from '../../grade/build.ts';
import type { LoadedSubmission } from '../../grade/local/in-process.ts';
import { temporaryFolder } from '../../process/cleanup.ts';
import { WorkQueue } from '../../process/work-queue.ts';
import { type JobPlayer, type JobPlayers, pooledPlayer } from '../../round/player.ts';
import { type MainFile, RAFT_FILE } from '../../run/lab.ts';
import { type Bundle, bundle } from '../../sandbox/bundle.ts';
import { doJob, type LabCode, loadCode } from './lab-code.ts';
import { LabWorker } from './lab-worker.ts';

/** Plays in this process, where a debugger sees the code. */
export const inThisProcess: JobPlayers = {
  open: async (folder, signal, mains = [RAFT_FILE]) =>
    codePlayer(await loadCode(folder, mains), signal),
  close() {},
};

export function playerOf(submission: LoadedSubmission, signal: AbortSignal): JobPlayer {
  return codePlayer({ folder: submission.folder, raft: submission }, signal);
}

function codePlayer(code: LabCode, signal: AbortSignal): JobPlayer {
  const queue = new WorkQueue({ size: 1, open: () => null });
  return {
    size: 1,
    do: (job, urgent = false) =>
      queue.run(
        async () => {
          await setImmediate(undefined, { signal });
          return await doJob(job, code);
        },
        { urgent },
      ),
  };
}

/** Starts `size` workers. They live until `close`. */
export async function inWorkers(size: number): Promise<JobPlayers> {
  const [program, specification] = await Promise.all([
    buildProgram('grader/cli/entries/lab-worker.ts'),
    readableSpec(),
  ]);
  const bundles = temporaryFolder();
  const workers = Array.from({ length: size }, () => new LabWorker(program, specification));
  const unused = [...workers];
  const queue = new WorkQueue({ size, open: () => unused.pop() ?? null });
  let versions = 0;

  async function open(
    folder: string,
    signal: AbortSignal,
    mains: readonly MainFile[] = [RAFT_FILE],
  ): Promise<JobPlayer> {
    const bundled: Partial<Record<MainFile, Bundle>> = {};
    for (const main of mains) bundled[main] = await bundle(folder, { main });
    signal.throwIfAborted();
    const file = join(bundles, `${++versions}.json`);
    writeFileSync(file, JSON.stringify(bundled));
    signal.addEventListener('abort', () => rmSync(file, { force: true }));
    return pooledPlayer({ queue, size }, signal, async (job, worker) =>
      worker?.do({ folder, file, job }, signal),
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
