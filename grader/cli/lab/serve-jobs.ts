/**
 * The program of a worker of `raft-lab lab`. It outlives the code that it plays, so V8 keeps the engine compiled.
 *
 * Each request names the file with the bundle. The command removes this file when a save outdates it. The worker
 * notices that between two handler calls, and drops its job.
 */
import { existsSync, readFileSync } from 'node:fs';
import { compiledOnce, type SpecSource } from '../../conformance/spec-query.ts';
import { type LoadedSubmission, loadBundle } from '../../grade/local/in-process.ts';
import { FrameReader, frameOf, READY, writeFrame } from '../../process/frames.ts';
import { doLabJob, type LabJob } from '../../round/jobs.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { fixBuiltIns } from '../../sandbox/built-ins.ts';

/** The file descriptor of the pipe for answers. */
const ANSWERS = 3;
/** The time between two looks at the bundle's file, and between two signs of life, in milliseconds. */
const LOOK_MS = 10;
const SIGN_MS = 1_000;
/** The clock is read once in this many handler calls. */
const CALLS_PER_TICK = 16;

interface LabWorkerStart {
  readonly token: string;
  readonly specification: SpecSource;
}

export interface LabRequest {
  readonly folder: string;
  /** The file with the bundle, as JSON. */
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
  readonly #restoreBuiltIns: () => void;
  #file = '';
  #submission: LoadedSubmission | null = null;
  #calls = 0;
  #looked = 0;
  #signed = 0;

  constructor(start: LabWorkerStart) {
    this.#start = start;
    fixBuiltIns();
    this.#restoreBuiltIns = rememberBuiltIns();
    writeFrame(ANSWERS, READY);
  }

  async answer({ folder, file, job }: LabRequest): Promise<void> {
    try {
      if (file !== this.#file) this.#submission = null;
      this.#file = file;
      this.#submission ??= this.#load(folder);
      const output = await doLabJob(job, this.#submission, () => this.#tick());
      this.#send({ kind: 'done', output });
    } catch (error) {
      if (!existsSync(file)) this.#send({ kind: 'outdated' });
      else if (error instanceof SubmissionError)
        this.#send({ kind: 'unloadable', text: error.message });
      else
        this.#send({ kind: 'fault', text: (error instanceof Error && error.stack) || `${error}` });
    }
  }

  #load(folder: string): LoadedSubmission {
    this.#restoreBuiltIns();
    const bundle = JSON.parse(readFileSync(this.#file, 'utf8'));
    // A specification keeps every value that it has computed, so each bundle gets a new one.
    const loaded = loadBundle(folder, bundle, compiledOnce(this.#start.specification));
    const boot: LoadedSubmission['subject']['boot'] = (server) => {
      const booted = loaded.subject.boot(server);
      const beginCall = (): number => {
        if (++this.#calls % CALLS_PER_TICK === 0) this.#tick();
        return booted.beginCall();
      };
      return { ...booted, beginCall };
    };
    return { ...loaded, subject: { ...loaded.subject, boot } };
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

/** Returns a function that undoes changes such as `Array.prototype.last = …`, so that deleted code leaves no trace. */
function rememberBuiltIns(): () => void {
  const classes = [Object, Array, String, Number, Map, Set, Function];
  const objects: object[] = [Math, JSON, ...classes, ...classes.map(({ prototype }) => prototype)];
  const remembered = objects.map((object) => {
    const keys = Reflect.ownKeys(object);
    return { object, members: new Map(keys.map((key) => [key, memberOf(object, key)])) };
  });
  return () => {
    for (const { object, members } of remembered) {
      for (const key of new Set([...Reflect.ownKeys(object), ...members.keys()])) {
        const member = members.get(key);
        if (member === undefined) Reflect.deleteProperty(object, key);
        else if (!Object.is(member.value, memberOf(object, key)?.value)) {
          Reflect.defineProperty(object, key, member);
        }
      }
    }
  };
}

function memberOf(object: object, key: PropertyKey): PropertyDescriptor | undefined {
  return Reflect.getOwnPropertyDescriptor(object, key);
}
