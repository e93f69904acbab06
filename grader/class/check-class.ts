/**
 * Checks a class before it is graded: finds the work in every submission, builds it, and loads it in the sandbox. It
 * gives no points, but shows the instructor early who would get none.
 */
import { posix } from 'node:path';
import { plainly } from '../base/text/visible.ts';
import type { Programs } from '../grade/build.ts';
import { PlayedCode } from '../grade/played-code.ts';
import { Pool } from '../grade/pool.ts';
import { fileOf, isRaftLab, type Lab, otherFilesOf, RAFT_FILE } from '../run/lab.ts';
import { kindOfFile, MAIN_CODE, type MainFile } from '../run/lab-kinds.ts';
import { formAmong } from '../run/languages.ts';
import { isUnloaded } from '../run/report/failure-text.ts';
import { isKilled } from '../run/verdict.ts';
import { atLeast, CLASS_LEVEL, type SandboxLevel } from '../sandbox/launch/level.ts';
import { WorkQueue } from '../sandbox/process/work-queue.ts';
import { type ClassSource, findCohort, refuseUnmatched } from './intake/cohort.ts';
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
  /** The check never uses a level below {@link CLASS_LEVEL}. */
  readonly sandbox?: SandboxLevel;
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
  const { sandbox: chosen = CLASS_LEVEL } = check;
  const sandbox = atLeast(chosen, CLASS_LEVEL) ? chosen : CLASS_LEVEL;
  const opener: OpeningOptions = { ...check, sandbox, skeleton };
  const cohort = await findCohort(check);
  const { submissions, remarks, close } = cohort;
  // The queue only limits the number of batches at a time. Each batch starts its own reader.
  const queue = new WorkQueue({ size: check.jobs, open: () => null });
  try {
    refuseUnmatched(cohort, check.folder);
    const size = Math.min(BATCH_MAX, Math.ceil(submissions.length / check.jobs));
    const batches = Array.from({ length: Math.ceil(submissions.length / size) }, (_, at) =>
      submissions.slice(at * size, (at + 1) * size),
    );
    let done = 0;
    const checked = await queue.all(batches, async (batch) => {
      const results = await checkBatch(batch, opener);
      // Prints the progress once for every hundred submissions.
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
    const losses = [...brokenLines(all, check.labs ?? []), ...lostLabLines(all)];
    const history = submissions.some(({ clone }) => clone !== undefined) ? [ONLY_CHECKOUT] : [];
    for (const line of ['', ...lines, ...losses, ...history, ...remarks]) {
      check.print(plainly(line));
    }
    check.print(`Ready to grade: ${ready.length} of ${all.length}.`);
    return unreadable + all.filter(({ broken }) => broken.length > 0).length;
  } finally {
    close();
  }
}

const ONLY_CHECKOUT =
  'Of a repository, only the files that are checked out were checked. The grading can take an earlier commit.';

interface CheckedSubmission {
  readonly id: string;
  readonly line: string;
  /** A few words on why the grader found no Raft, or `null`. */
  readonly unreadable: string | null;
  /** The main files that were found, but cannot be built or loaded. */
  readonly broken: readonly string[];
  /** The labs that cannot be played for another reason, each as `lab 3A, because kv.ts is missing`. */
  readonly lostLabs: readonly string[];
  /** True if the last upload has no Raft, so that an earlier one counts. */
  readonly hasSkippedUpload?: boolean;
}

function isReady({ unreadable, broken }: CheckedSubmission): boolean {
  return unreadable === null && broken.length === 0;
}

/** A line for each kind of code that cannot be built or loaded. */
function brokenLines(all: readonly CheckedSubmission[], labs: readonly Lab[]): readonly string[] {
  return MAIN_CODE.flatMap((main) => {
    const ids = all.filter(({ broken }) => broken.includes(main)).map(({ id }) => id);
    const forPart = ` for the ${kindOfFile(main).noun}`;
    const gradesOnlyRaft = otherFilesOf(labs).length === 0;
    const points = gradesOnlyRaft ? '0 points' : `0 points${forPart}`;
    return ids.length === 0 ? [] : [`Cannot run, and will get ${points}: ${ids.join(', ')}.`];
  });
}

function lostLabLines(all: readonly CheckedSubmission[]): readonly string[] {
  return [...new Set(all.flatMap(({ lostLabs }) => lostLabs))].sort().map((loss) => {
    const ids = all.filter(({ lostLabs }) => lostLabs.includes(loss)).map(({ id }) => id);
    return `Will get 0 points in ${loss}: ${ids.join(', ')}.`;
  });
}

/** Checks several submissions in turn. They share a desk, which is one reader process with its temporary folder. */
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

/** Checks the last attempt of a submission. Its line names either the files that were found, or their problems. */
function checkOne(
  { id, attempts }: ClassSubmission,
  opener: OpeningOptions,
): Promise<CheckedSubmission> {
  return withOpen(attempts.at(-1) ?? null, opener, async (open) => {
    const { folder, code, notes, problem, fallback } = open;
    const hasSkippedUpload = fallback !== undefined;
    const { labs = [] } = opener;
    const has = (file: string): boolean => code.has(file);
    // A part, such as the service, has another file in each language: `kv.ts` or `kv/kv.go`.
    const nameOf = (part: string): string => formAmong(part, has).file;
    const parts = [RAFT_FILE, ...otherFilesOf(labs)].filter((name) => code.has(nameOf(name)));
    // Builds and loads each part that is code.
    const errors = new Map<string, string>();
    for (const main of MAIN_CODE.filter((name) => parts.includes(name))) {
      const lab = labs.find((one) => fileOf(one) === main);
      const error = await loadingError(open, main, lab, opener);
      if (error !== null) errors.set(main, error);
    }
    // Writes the submission's line.
    const faults = [...(problem === null ? [] : [problem.message]), ...errors.values()];
    const gradable = parts.filter((name) => !errors.has(name)).map(nameOf);
    const [first = '', ...others] = gradable;
    const sentences =
      faults.length === 0
        ? [`found ${[posix.join(folder, first), ...others].join(' and ')}.`, ...notes]
        : [...faults, ...gradable.map((name) => `(${name} is still graded.)`)];
    const line = sentences.join(' ');
    // Lists the labs that need another file than the Raft, if that file is missing.
    const lostLabs = labs.flatMap((lab) => {
      const file = nameOf(fileOf(lab));
      const isMissing = code.size > 0 && !isRaftLab(lab) && !has(file);
      return isMissing ? `lab ${lab.id}, because ${file} is missing` : [];
    });
    if (problem !== null) return { id, line, unreadable: problem.reason, broken: [], lostLabs };
    return { id, line, unreadable: null, broken: [...errors.keys()], lostLabs, hasSkippedUpload };
  });
}

/**
 * Returns the error with which a main file fails to build or to load, or `null` if there is none. Only a worker can
 * load code, so a worker runs the first scenario of the lab. It does not matter whether that scenario passes.
 */
async function loadingError(
  { reader, path: folder }: OpenSubmission,
  main: MainFile,
  lab: Lab | undefined,
  options: OpeningOptions,
): Promise<string | null> {
  const { programs, sandbox } = options;
  const { worker: program, specification } = programs;
  const source = { folder, file: main, edits: [], unreadable: undefined };
  const code = await PlayedCode.open(reader, source, options, (bundle) => {
    const rafts = { main, bundle, beside: null, sandbox };
    return new Pool({ program, rafts, specification, size: 1 });
  });
  if (code.broken !== null || lab === undefined) return code.broken?.message ?? null;
  const { result } = await code
    .do({ kind: 'play', scenario: `${lab.id}.1`, seed: 1, checkDeterminism: false })
    .finally(() => code.close());
  // An endless loop outside all handlers is in the code that runs while the file loads.
  const hangs = isKilled(result) && result.verdict === 'endless loop' && result.handler === null;
  if (!isUnloaded(result) && !hangs) return null;
  return result.text.endsWith('.') ? result.text : `${result.text}.`;
}
