/**
 * The program of a worker of `raft-lab lab`. It outlives the code that it plays, so V8 keeps the engine compiled.
 *
 * Each request names the file with the bundles. The command removes this file when a save outdates it. The worker
 * notices that between two handler calls, and drops its job.
 */

import { existsSync, readFileSync } from 'node:fs';
import type { SpecSource } from '../../conformance/spec-query.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../process/frames.ts';
import { BundleLoader } from '../../round/bundle-loader.ts';
import type { LabJob } from '../../round/jobs.ts';
import { loadLabService } from '../../round/service-jobs.ts';
import { type MainFile, RAFT_FILE, SERVICE_FILE } from '../../run/lab.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { doJob, type LabCode } from './lab-code.ts';

/** The file descriptor of the pipe for answers. */
const ANSWERS = 3;
/** The time between two looks at the bundle's file, and between two signs of life, in milliseconds. */
const LOOK_MS = 10;
const SIGN_MS = 1_000;

interface LabWorkerStart {
  readonly token: string;
  readonly specification: SpecSource;
}

/** One version of the student's code. */
export type LabBundles = Readonly<Partial<Record<MainFile, Bundle>>>;

export interface LabRequest {
  readonly folder: string;
  /** The file with the {@link LabBundles}, as JSON. */
  readonly file: string;
  readonly job: LabJob;
}

export type LabAnswer =
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'alive' }
  | { readonly kind: 'outdated' }
  /** The submission cannot be loaded, or the kit has a bug. */
  | { readonly kind: 'unloadable' | 'fault'; readonly text: string };

/** Serves jobs until standard input ends. */
export function serveLabJobs(): void {
  const reader = new FrameReader(null);
  let server: JobServer | null = null;
  process.stdin.on('end', () => process.exit());
  process.stdin.on('data', (piece: Buffer) => {
    for (const frame of reader.read(piece)) {
      if (server === null) server = new JobServer(frame as LabWorkerStart);
      else void server.answer(frame as LabRequest);
    }
  });
}

class JobServer {
  readonly #start: LabWorkerStart;
  readonly #loader: BundleLoader;
  #file = '';
  #code: LabCode | null = null;
  #looked = 0;
  #signed = 0;

  constructor(start: LabWorkerStart) {
    this.#start = start;
    this.#loader = new BundleLoader(start.specification, () => this.#tick());
    writeFrame(ANSWERS, READY);
  }

  async answer({ folder, file, job }: LabRequest): Promise<void> {
    try {
      if (file !== this.#file) this.#code = null;
      this.#file = file;
      this.#code ??= this.#load(folder);
      const output = await doJob(job, this.#code, () => this.#tick());
      this.#send({ kind: 'done', output });
    } catch (error) {
      if (!existsSync(file)) this.#send({ kind: 'outdated' });
      else if (error instanceof SubmissionError)
        this.#send({ kind: 'unloadable', text: error.message });
      else
        this.#send({ kind: 'fault', text: (error instanceof Error && error.stack) || `${error}` });
    }
  }

  #load(folder: string): LabCode {
    const bundles: LabBundles = JSON.parse(readFileSync(this.#file, 'utf8'));
    const { [RAFT_FILE]: raft, [SERVICE_FILE]: service } = bundles;
    const loader = this.#loader;
    loader.restoreBuiltIns();
    return {
      folder,
      raft: raft && loader.load(folder, raft),
      service: service && loader.ticking(loadLabService(service)),
    };
  }

  /** @throws Error if the bundle is outdated. */
  #tick(): void {
    const now = performance.now();
    if (now - this.#looked < LOOK_MS) return;
    if (!existsSync(this.#file)) throw new Error('the bundle is outdated');
    this.#looked = now;
    if (now - this.#signed < SIGN_MS) return;
    this.#signed = now;
    this.#send({ kind: 'alive' });
  }

  #send(answer: LabAnswer): void {
    writeFrame(ANSWERS, frameOf(this.#start.token, answer));
  }
}
