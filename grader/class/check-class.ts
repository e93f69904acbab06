/** Looks for the work in every submission of a class, and builds it. Runs no scenarios. */
import { posix } from 'node:path';
import type { Programs } from '../grade/build.ts';
import { bundleIn } from '../grade/bundle-task.ts';
import { wasmOf } from '../grade/code.ts';
import { WorkQueue } from '../grade/process/work-queue.ts';
import { CLASS_LEVEL, type SandboxLevel } from '../grade/sandbox/level.ts';
import { type Lab, otherFilesOf, RAFT_FILE } from '../run/lab.ts';
import { kindOfFile, MAIN_CODE, type MainFile } from '../run/lab-kinds.ts';
import { LANGUAGES } from '../run/languages.ts';
import { plainly } from '../run/report/terminal.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { type ClassSource, findCohort } from './intake/cohort.ts';
import { skeletonFiles } from './intake/find-raft.ts';
import {
  emptyDesk,
  type OpeningOptions,
  type OpenSubmission,
  withDesk,
  withOpen,
} from './intake/open-submission.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { unreadableSummary } from './unreadable-summary.ts';

export interface ClassCheck extends ClassSource {
  readonly programs: Programs;
  /** See `OpeningOptions`. */
  readonly labs?: readonly Lab[];
  /** The folder of the skeleton. */
  readonly skeleton: string;
  /** The number of submissions to check at the same time. */
  readonly jobs: number;
  print(line: string): void;
}

/** The maximum number of submissions that share a reader. Starting one takes longer than checking a submission. */
const BATCH_MAX = 25;

/**
 * Prints a line for each submission and a summary. Returns the number of submissions that cannot be read or cannot run.
 */
export async function checkClass(check: ClassCheck): Promise<number> {
  const skeleton = await skeletonFiles(check.skeleton);
  const opener: OpeningOptions = { ...check, sandbox: CLASS_LEVEL, skeleton };
  const { submissions, remarks, close } = await findCohort(check);
  const queue = new WorkQueue({ size: check.jobs, open: () => null });
  try {
    const size = Math.min(BATCH_MAX, Math.ceil(submissions.length / check.jobs));
    const batches = Array.from({ length: Math.ceil(submissions.length / size) }, (_, at) =>
      submissions.slice(at * size, (at + 1) * size),
    );
    let done = 0;
    const checked = await queue.all(batches, async (batch) => {
      const results = await checkBatch(batch, opener);
      const hundreds = Math.floor(done / 100);
      done += batch.length;
      if (Math.floor(done / 100) > hundreds)
        check.print(`Checked ${done} of ${submissions.length}.`);
      return results;
    });
    const all = checked.flat();
    const ready = all.filter(isReady);
    // Submissions with a problem come last, where they are easy to see.
    for (const { id, line } of [...ready, ...all.filter((one) => !isReady(one))]) {
      check.print(plainly(`${id}: ${line}`));
    }
    const { unreadable, lines } = unreadableSummary(all);
    for (const line of ['', ...lines, ...brokenLines(all, check.labs ?? []), ...remarks]) {
      check.print(plainly(line));
    }
    check.print(`Ready to grade: ${ready.length} of ${all.length}.`);
    return unreadable + all.filter(({ broken }) => broken.length > 0).length;
  } finally {
    close();
  }
}

interface CheckedSubmission {
  readonly id: string;
  readonly line: string;
  /** See `SubmissionRecord`. */
  readonly unreadable: string | null;
  /** The main files that were found, but cannot be built. */
  readonly broken: readonly string[];
  /** See `FoundRaft`. */
  readonly hasSkippedUpload?: boolean;
}

function isReady({ unreadable, broken }: CheckedSubmission): boolean {
  return unreadable === null && broken.length === 0;
}

/** A line for each kind of code that cannot be built. */
function brokenLines(all: readonly CheckedSubmission[], labs: readonly Lab[]): readonly string[] {
  return MAIN_CODE.flatMap((main) => {
    const ids = all.filter(({ broken }) => broken.includes(main)).map(({ id }) => id);
    const part = ` for the ${kindOfFile(main).noun}`;
    const points = `0 points${otherFilesOf(labs).length === 0 ? '' : part}`;
    return ids.length === 0 ? [] : [`Cannot run, and will get ${points}: ${ids.join(', ')}.`];
  });
}

function checkBatch(
  batch: readonly ClassSubmission[],
  opener: OpeningOptions,
): Promise<readonly CheckedSubmission[]> {
  return withDesk(opener, async (desk) => {
    const results: CheckedSubmission[] = [];
    for (const submission of batch) {
      const result = await checkOne(submission, { ...opener, desk });
      results.push(result);
      // A bad submission may have left the reader short of memory.
      if (!isReady(result)) desk.reader.close();
      await emptyDesk(desk);
    }
    return results;
  });
}

function checkOne(
  { id, attempts }: ClassSubmission,
  opener: OpeningOptions,
): Promise<CheckedSubmission> {
  return withOpen(attempts.at(-1) ?? null, opener, async (open) => {
    const { folder, code, notes, problem, hasSkippedUpload } = open;
    const raft = LANGUAGES.find(({ file }) => code.has(file))?.file ?? RAFT_FILE;
    const fileOf = (part: string): string => (part === RAFT_FILE ? raft : part);
    const parts = [RAFT_FILE, ...otherFilesOf(opener.labs ?? [])].filter((name) =>
      code.has(fileOf(name)),
    );
    const errors = new Map<string, SubmissionError>();
    for (const main of MAIN_CODE.filter((name) => parts.includes(name))) {
      const error = await buildError(open, main, opener.sandbox);
      if (error !== null) errors.set(main, error);
    }
    const faults = [...(problem === null ? [] : [problem]), ...errors.values()];
    const rest = parts.filter((name) => !errors.has(name)).map(fileOf);
    const [first = '', ...others] = rest;
    const sentences =
      faults.length === 0
        ? [`found ${[posix.join(folder, first), ...others].join(' and ')}.`, ...notes]
        : [
            ...faults.map(({ message }) => message),
            ...rest.map((name) => `(${name} is still graded.)`),
          ];
    const line = sentences.join(' ');
    if (problem !== null) return { id, line, unreadable: problem.reason, broken: [] };
    return { id, line, unreadable: null, broken: [...errors.keys()], hasSkippedUpload };
  });
}

function buildError(
  { reader, path }: OpenSubmission,
  main: MainFile,
  sandbox: SandboxLevel,
): Promise<SubmissionError | null> {
  const built = wasmOf(path, main, sandbox).then(
    async (module) => module ?? bundleIn(reader, path, { main }),
  );
  return built.then(
    () => null,
    (thrown: unknown) => {
      if (thrown instanceof SubmissionError) return thrown;
      throw thrown;
    },
  );
}
