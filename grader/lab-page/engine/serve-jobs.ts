/**
 * The message loop of a Web Worker for a Raft or a service. It compiles the student's code, and runs jobs on it. During
 * a job it sends signs of life, because the page ends a worker that stays silent (`watched-worker.ts`).
 */

import { compiledOnce, type SpecSource } from '../../formal/conformance/spec-query.ts';
import { fileOf, type Lab } from '../../run/lab.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { lockDown } from '../../sandbox/load/compartment.ts';
import { consoleWith, printCall } from '../../sandbox/load/console.ts';
import { hasCopiedMuch } from '../../sandbox/load/copy/deep-copies.ts';
import { placesEvalCode } from '../../viewer/playground/evaluate.ts';
import { quietly } from '../../worker/console.ts';
import type { JobHandler, JobSignals, Loader } from '../../worker/job-handler.ts';
import { doQuietly } from '../../worker/local/do-quietly.ts';
import { compile } from '../compiler/compile.ts';
import { loadInspector } from './node-parts.ts';
import type { WebAnswer, WebRequest } from './protocol.ts';

/** The time between two signs of life, in milliseconds. */
const SIGN_MS = 500;
/** The number of handler calls between two looks at the clock, which is slow in a browser. */
const CALLS_PER_LOOK = 16;

let lastSignAt = 0;
let calls = 0;

/** Answers the page's requests for the code that begins at `main`. */
export function serveJobs(main: MainFile, load: Loader<Bundle>, labs: readonly Lab[]): void {
  /** The specification from the request `start`. */
  let source: SpecSource | null = null;
  /** Runs jobs on the bundle that came last. */
  let doJob: JobHandler | null = null;
  async function outputOf(request: WebRequest): Promise<unknown> {
    switch (request.kind) {
      case 'start':
        source = request.specification;
        if (request.inspector !== undefined) loadInspector(request.inspector);
        await lockDown({ console: consoleWith(printCall) });
        return null;
      case 'compile':
        doJob = null;
        return compile(request.files, main);
      case 'job': {
        const { job, bundle, announce } = request;
        if (bundle !== undefined) {
          // `confined` evaluates the code in a compartment of SES. In WebKit, its errors would then have no line
          // numbers, so the code runs unconfined there. The built-in objects are frozen in either case.
          // `copied` copies the results of handlers in either case too, as a grading does.
          const work = quietly(() => load(bundle, { confined: placesEvalCode(), copied: true }));
          const labsOfFile = labs.filter((lab) => fileOf(lab) === main);
          // A specification caches every value that it has computed, so each bundle gets a new one.
          doJob = work({ labs: labsOfFile, specification: compiledOnce(source) });
          sendSign();
        }
        if (doJob === null) throw new Error('there is no code yet');
        return doQuietly(doJob, job, { alive, calling: announce ? announceCall : countCall });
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

const announceCall: JobSignals['calling'] = (_server, handler) => {
  send({ kind: 'alive', isCopying: false, handler });
};

function countCall(): void {
  calls += 1;
  if (calls % CALLS_PER_LOOK === 0) alive();
}

/** Sends a sign of life if the last one is older than {@link SIGN_MS}. */
function alive(): void {
  if (performance.now() - lastSignAt >= SIGN_MS) sendSign();
}

function sendSign(): void {
  lastSignAt = performance.now();
  send({ kind: 'alive', isCopying: hasCopiedMuch() });
}

function send(answer: WebAnswer): void {
  postMessage(answer);
}
