/**
 * The program of a worker process of `raft-lab lab`. It reads requests from standard input, runs their batches of jobs,
 * and writes the answers to a pipe. `lab-worker.ts` is the other end. One process serves many versions of the student's
 * code, so V8 has to optimize the simulator only once.
 *
 * Each request names a file with the compiled code. The command removes this file when the student saves a newer
 * version. The worker notices that between two handler calls, and drops its job.
 */

import { existsSync, readFileSync } from 'node:fs';
import { format } from 'node-inspect-extracted';
import type { SpecSource } from '../../formal/conformance/spec-query.ts';
import { isEndlessLoop, type WorkerFault } from '../../grade/jobs.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../grade/process/frames.ts';
import type { BatchHandler, JobBatch } from '../../practice/round/batch.ts';
import type { TimedReport } from '../../practice/round/time-spent.ts';
import { KitFault } from '../../run/installation-error.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { completeStack, lockDown } from '../../sandbox/load/compartment.ts';
import { type ConsoleCall, consoleWith, printCall } from '../../sandbox/load/console.ts';
import { hasCopiedMuch } from '../../sandbox/load/copy/deep-copies.ts';
import { RunHash } from '../../trace/hash.ts';
import { type LabBundles, loadBundles } from './lab-code.ts';
import { Stopwatch } from './stopwatch.ts';

/** The file descriptor of the pipe for answers. */
const ANSWERS = 3;
/** The time between two checks that the file with the code still exists, in milliseconds. */
const LOOK_MS = 10;
/** The time between two `alive` messages of one run, in milliseconds. */
const SIGN_MS = 1_000;

/** The first message to a worker. Each answer must carry its `token`. */
interface LabWorkerStart {
  readonly token: string;
  readonly specification: SpecSource;
}

export interface LabRequest {
  /** The file with the {@link LabBundles}, as JSON. */
  readonly file: string;
  readonly batch: JobBatch;
  /** Asks for a message before every handler call, which is slow. */
  readonly announce?: boolean;
}

/** `alive` and `calling` report progress during a request. Any other answer ends the request. */
export type LabAnswer =
  | { readonly kind: 'done'; readonly reports: readonly TimedReport[] }
  | { readonly kind: 'alive'; readonly seed: number; readonly isCopying: boolean }
  | { readonly kind: 'calling'; readonly handler: string; readonly seed: number }
  | { readonly kind: 'outdated' }
  | { readonly kind: 'unloadable'; readonly text: string; readonly where: string | null }
  | WorkerFault;

const LINE_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'group'];

const stopwatch = new Stopwatch();

/**
 * The `console` of the student's code. It formats values with a library, because Node's own formatter does not
 * recognize a frozen `Map`, `Set` or `Error`. That work waits in a `toString`, so discarded output is never formatted.
 */
const print: ConsoleCall = (method, values) => {
  const line = (shown: readonly unknown[]): unknown[] => [
    '%s',
    { toString: () => format(...shown) },
  ];
  if (method === 'assert') printCall(method, [values[0], ...line(values.slice(1))]);
  else if (method === 'trace' || method === 'dir') printCall('log', line(values));
  else printCall(method, LINE_METHODS.includes(method) ? line(values) : values);
};

/** Serves jobs until standard input ends. */
export async function serveLabJobs(): Promise<void> {
  // Warms up hashing, which is ten times slower in V8 if it first runs after the lockdown.
  new RunHash().digest();
  await lockDown({ console: consoleWith(print), structuredClone: stopwatch.clone });
  const reader = new FrameReader(null);
  let server: JobServer | null = null;
  process.stdin.on('end', () => process.exit());
  process.stdin.on('data', (piece: Buffer) => {
    for (const frame of reader.read(piece)) {
      if (server === null) server = new JobServer(frame as LabWorkerStart);
      else server.answer(frame as LabRequest);
    }
  });
}

class JobServer {
  readonly #start: LabWorkerStart;
  #file = '';
  #code: BatchHandler | null = null;
  /** The times of the last check of the file, and of the last `alive` message. */
  #looked = 0;
  #signed = 0;
  /** The seed of the last sign of life in this batch. */
  #seed: number | null = null;

  constructor(start: LabWorkerStart) {
    this.#start = start;
    writeFrame(ANSWERS, READY);
  }

  answer({ file, batch, announce }: LabRequest): void {
    try {
      if (file !== this.#file) this.#code = null;
      this.#file = file;
      this.#seed = null;
      this.#code ??= this.#load();
      stopwatch.reset();
      const [first, ...others] = this.#code(
        batch,
        (seed) => this.#tick(seed),
        (handler, seed) => {
          if (announce) this.#send({ kind: 'calling', handler, seed });
          stopwatch.onCall(handler);
        },
      );
      // The first report carries the times of the whole batch.
      const reports = first ? [{ ...first, spent: stopwatch.spent }, ...others] : [];
      this.#send({ kind: 'done', reports });
    } catch (error) {
      if (!existsSync(file)) this.#send({ kind: 'outdated' });
      else if (error instanceof SubmissionError)
        this.#send({ kind: 'unloadable', text: error.text, where: error.where });
      else
        this.#send({
          kind: 'fault',
          text: (error instanceof Error && completeStack(error)) || `${error}`,
          isKit: error instanceof KitFault,
          isEndless: isEndlessLoop(error),
        });
    }
  }

  #load(): BatchHandler {
    const bundles: LabBundles = JSON.parse(readFileSync(this.#file, 'utf8'));
    return loadBundles(bundles, this.#start.specification, {
      confined: true,
      onReturn: stopwatch.onReturn,
    });
  }

  /**
   * Is called often during a run. Now and then it checks that the code is still current, and sends `alive`.
   *
   * @throws Error if the bundle is outdated.
   */
  #tick(seed: number): void {
    const now = performance.now();
    const isSameRun = seed === this.#seed;
    if (isSameRun && now - this.#looked < LOOK_MS) return;
    if (!existsSync(this.#file)) throw new Error('the bundle is outdated');
    this.#looked = now;
    if (isSameRun && now - this.#signed < SIGN_MS) return;
    this.#signed = now;
    this.#seed = seed;
    this.#send({ kind: 'alive', seed, isCopying: hasCopiedMuch() });
  }

  #send(answer: LabAnswer): void {
    writeFrame(ANSWERS, frameOf(this.#start.token, answer));
  }
}
