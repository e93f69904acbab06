/** The part that the workers for a Raft and for a service share. They compile the student's code, and do jobs on it. */
import { BundleLoader } from '../../round/bundle-loader.ts';
import type { JobHost, LabJob } from '../../round/jobs.ts';
import type { MainFile } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { compile } from '../compiler/compile.ts';
import type { WebAnswer, WebRequest } from './protocol.ts';

/** The time between two signs of life, in milliseconds. */
const SIGN_MS = 500;

/** Does a job on loaded code. */
type LoadedJobs = (job: LabJob, host: JobHost) => unknown;

let signed = 0;

/** Answers the page's requests for the code that begins at `main`. */
export function serveJobs(
  main: MainFile,
  load: (bundle: Bundle, loader: BundleLoader) => LoadedJobs,
): void {
  let loader: BundleLoader | null = null;
  let doJob: LoadedJobs | null = null;
  function outputOf(request: WebRequest): unknown {
    switch (request.kind) {
      case 'start':
        loader = new BundleLoader(request.specification, alive);
        return null;
      case 'compile':
        loader?.restoreBuiltIns();
        doJob = null;
        return compile(request.files, main);
      case 'job': {
        const { job, bundle } = request;
        if (bundle !== undefined) doJob = loader && load(bundle, loader);
        if (doJob === null) throw new Error('there is no code yet');
        return doJob(job, { alive, checksDeterminism: true });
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

function alive(): void {
  const now = performance.now();
  if (now - signed < SIGN_MS) return;
  signed = now;
  send({ kind: 'alive' });
}

function send(answer: WebAnswer): void {
  postMessage(answer);
}
