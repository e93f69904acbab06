/**
 * The message loop of a Web Worker for a Raft or a service. It compiles the student's code, and runs jobs on it. During
 * a job it sends signs of life, because the page ends a worker that stays silent (`watched-worker.ts`).
 */

import { compiledOnce, type SpecSource } from '../../formal/conformance/spec-query.ts';
import { type BatchHandler, batchHandler } from '../../practice/round/batch.ts';
import type { Lab } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { lockDown } from '../../sandbox/load/compartment.ts';
import { consoleWith, printCall } from '../../sandbox/load/console.ts';
import { hasCopiedMuch } from '../../sandbox/load/copy/deep-copies.ts';
import { placesEvalCode } from '../../viewer/playground/evaluate.ts';
import { quietly } from '../../worker/console.ts';
import type { Loader } from '../../worker/job-handler.ts';
import { compile } from '../compiler/compile.ts';
import { loadInspector } from './node-parts.ts';
import type { WebAnswer, WebRequest } from './protocol.ts';

/** The time between two signs of life, in milliseconds. */
const SIGN_MS = 500;

let lastSignAt = 0;
/** The seed of the last sign of life in this batch. */
let lastSignSeed: number | null = null;

/** Answers the page's requests for the code that begins at `main`. */
export function serveJobs(main: MainFile, load: Loader<Bundle>, labs: readonly Lab[]): void {
  /** The specification from the request `start`. */
  let source: SpecSource | null = null;
  /** Runs jobs on the bundle that came last. */
  let doBatch: BatchHandler | null = null;
  async function outputOf(request: WebRequest): Promise<unknown> {
    switch (request.kind) {
      case 'start':
        source = request.specification;
        if (request.inspector !== undefined) loadInspector(request.inspector);
        await lockDown({ console: consoleWith(printCall) });
        return null;
      case 'compile':
        doBatch = null;
        return compile(request.files, main);
      case 'jobs': {
        const { batch, bundle } = request;
        if (bundle !== undefined) {
          // `confined` evaluates the code in a compartment of SES. In WebKit, its errors would then have no line
          // numbers, so the code runs unconfined there. The built-in objects are frozen in either case.
          // `copied` copies the results of handlers in either case too, as a grading does.
          const work = quietly(() => load(bundle, { confined: placesEvalCode(), copied: true }));
          // A specification keeps every value that it has computed, so each bundle gets a new one.
          doBatch = batchHandler(work, { labs, specification: compiledOnce(source) });
        }
        if (doBatch === null) throw new Error('there is no code yet');
        lastSignSeed = null;
        return doBatch(batch, alive);
      }
    }
  }
  addEventListener('message', async ({ data }: MessageEvent<WebRequest>) => {
    try {
      send({ kind: 'done', output: await outputOf(data) });
    } catch (error) {
      if (error instanceof SubmissionError) send({ kind: 'unloadable', text: error.message });
      else send({ kind: 'fault', text: `${error}` });
    }
  });
}

/** Sends a sign of life if a new seed has begun, or if the last sign is older than {@link SIGN_MS}. */
function alive(seed: number): void {
  const now = performance.now();
  if (seed === lastSignSeed && now - lastSignAt < SIGN_MS) return;
  lastSignAt = now;
  lastSignSeed = seed;
  send({ kind: 'alive', seed, isCopying: hasCopiedMuch() });
}

function send(answer: WebAnswer): void {
  postMessage(answer);
}
