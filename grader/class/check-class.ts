/** Looks for a Raft in every submission of a class, and builds it. Runs no scenarios. */
import { posix } from 'node:path';
import type { Programs } from '../grade/build.ts';
import { bundleIn } from '../grade/bundle-task.ts';
import { WorkQueue } from '../process/work-queue.ts';
import { plainly } from '../report/terminal.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { CLASS_LEVEL } from '../sandbox/level.ts';
import { type ClassSource, findCohort } from './intake/cohort.ts';
import { skeletonFiles } from './intake/find-raft.ts';
import { type OpeningOptions, withOpen } from './intake/open-submission.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { unreadableSummary } from './unreadable-summary.ts';

export interface ClassCheck extends ClassSource {
  readonly programs: Programs;
  /** The folder of the skeleton. */
  readonly skeleton: string;
  /** The number of submissions to check at the same time. */
  readonly jobs: number;
  print(line: string): void;
}

/**
 * Prints a line for each submission and a summary. Returns the number of submissions that cannot be read or cannot run.
 */
export async function checkClass(check: ClassCheck): Promise<number> {
  const skeleton = await skeletonFiles(check.skeleton);
  const opener: OpeningOptions = { programs: check.programs, sandbox: CLASS_LEVEL, skeleton };
  const { submissions, remarks, close } = await findCohort(check);
  const queue = new WorkQueue({ size: check.jobs, open: () => null });
  try {
    const all = await queue.all(submissions, (one) => checkOne(one, opener));
    const isReady = (one: CheckedSubmission): boolean => one.unreadable === null && !one.isBroken;
    const ready = all.filter(isReady);
    // Submissions with a problem come last, where they are easy to see.
    for (const { id, line } of [...ready, ...all.filter((one) => !isReady(one))]) {
      check.print(plainly(`${id}: ${line}`));
    }
    const { unreadable, lines } = unreadableSummary(all);
    const broken = all.filter(({ isBroken }) => isBroken).map(({ id }) => id);
    const brokenLine = `Cannot run, and will get 0 points: ${broken.join(', ')}.`;
    for (const line of ['', ...lines, ...(broken.length === 0 ? [] : [brokenLine]), ...remarks]) {
      check.print(plainly(line));
    }
    check.print(`Ready to grade: ${ready.length} of ${all.length}.`);
    return unreadable + broken.length;
  } finally {
    close();
  }
}

interface CheckedSubmission {
  readonly id: string;
  readonly line: string;
  /** See `SubmissionRecord`. */
  readonly unreadable: string | null;
  /** True if the Raft was found, but cannot be built. */
  readonly isBroken: boolean;
}

function checkOne(
  { id, attempts }: ClassSubmission,
  opener: OpeningOptions,
): Promise<CheckedSubmission> {
  return withOpen(attempts.at(-1) ?? null, opener, async (open) => {
    const { path, reader, folder, notes, problem } = open;
    if (problem !== null) {
      return { id, line: problem.message, unreadable: problem.reason, isBroken: false };
    }
    const error = await bundleIn(reader, path).then(
      () => null,
      (thrown: unknown) => {
        if (thrown instanceof SubmissionError) return thrown;
        throw thrown;
      },
    );
    const found = [`found ${posix.join(folder, 'raft.ts')}.`, ...notes].join(' ');
    const line = error?.message ?? found;
    return { id, line, unreadable: null, isBroken: error !== null };
  });
}
