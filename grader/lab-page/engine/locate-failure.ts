/** Finds the student's lines behind a failure in the playground. The page loads this file at the first failure. */
import type { CodeReport } from '../../run/report/failure-text.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { ProcessorTime, RUN_MS } from '../../sandbox/process/limits.ts';
import { exportOf } from '../../trace/disks.ts';
import { type Recorded, traceText } from '../../trace/file.ts';
import { EXTENDED_PROGRAM, WatchedWorker } from './watched-worker.ts';

/** @param bundle - The code that has played the run. */
export async function locateFailure(recorded: Recorded, bundle: Bundle): Promise<CodeReport> {
  const isExtended = exportOf(recorded.run) !== 'raft';
  const worker = isExtended ? new WatchedWorker(EXTENDED_PROGRAM) : new WatchedWorker();
  const job = { kind: 'locate', scenario: 'locate', seed: 1, trace: traceText(recorded) } as const;
  const budget = { total: new ProcessorTime(RUN_MS), jobMs: RUN_MS };
  try {
    const report = await worker.do(job, bundle, new AbortController().signal, budget);
    if (report.kind !== 'described') throw new Error('a worker did not describe the run');
    return report;
  } finally {
    worker.close();
  }
}
