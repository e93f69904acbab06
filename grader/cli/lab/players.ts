/** The places where the jobs of `raft-lab lab` run: warm workers on all cores, or this process. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { readableSpec } from '../../conformance/spec-source.ts';
import { buildProgram } from '../../grade/build.ts';
import type { LoadedSubmission } from '../../grade/local/in-process.ts';
import { loadSubmission } from '../../grade/local/load-submission.ts';
import { playSavedSchedules } from '../../grade/local/saved-schedules.ts';
import { temporaryFolder } from '../../process/cleanup.ts';
import { WorkQueue } from '../../process/work-queue.ts';
import { doLabJob } from '../../round/jobs.ts';
import { type JobPlayer, type JobPlayers, pooledPlayer } from '../../round/player.ts';
import { bundle } from '../../sandbox/bundle.ts';
import { LabWorker } from './lab-worker.ts';
import { labsWith } from './private-labs.ts';

/** Plays in this process, where a debugger sees the code. */
export const inThisProcess: JobPlayers = {
  open: async (folder, signal) => playerOf(await loadSubmission(folder), signal),
  close() {},
};

export function playerOf(submission: LoadedSubmission, signal: AbortSignal): JobPlayer {
  const queue = new WorkQueue({ size: 1, open: () => null });
  return {
    size: 1,
    do: (job, urgent = false) =>
      queue.run(
        async () => {
          await setImmediate(undefined, { signal });
          return await doLabJob(job, submission, { labsWith, playSaved: playSavedSchedules });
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

  async function open(folder: string, signal: AbortSignal): Promise<JobPlayer> {
    const bundled = await bundle(folder);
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
