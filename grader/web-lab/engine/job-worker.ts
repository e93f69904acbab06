/** The program of a worker of the lab page. It compiles the student's code, and does the jobs of `raft-lab lab`. */
import type { LoadedSubmission } from '../../grade/local/in-process.ts';
import { BundleLoader } from '../../round/bundle-loader.ts';
import { doLabJob } from '../../round/jobs.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { compile } from '../compiler/compile.ts';
import type { WebAnswer, WebRequest } from './protocol.ts';

/** The time between two signs of life, in milliseconds. */
const SIGN_MS = 500;

let loader: BundleLoader | null = null;
let submission: LoadedSubmission | null = null;
let signed = 0;

addEventListener('message', async ({ data }: MessageEvent<WebRequest>) => {
  try {
    send({ kind: 'done', output: await outputOf(data) });
  } catch (error) {
    if (error instanceof SubmissionError) send({ kind: 'unloadable', text: error.message });
    else send({ kind: 'fault', text: `${error}` });
  }
});

function outputOf(request: WebRequest): unknown {
  switch (request.kind) {
    case 'start':
      loader = new BundleLoader(request.specification, alive);
      return null;
    case 'compile':
      loader?.restoreBuiltIns();
      submission = null;
      return compile(request.files);
    case 'job': {
      const { job, bundle } = request;
      if (bundle !== undefined) submission = loader?.load(bundle.name, bundle) ?? null;
      if (submission === null) throw new Error('there is no code yet');
      return doLabJob(job, submission, { alive, checksDeterminism: true });
    }
  }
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
