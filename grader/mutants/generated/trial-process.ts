/**
 * A process that plays one trial after the other. If a mutant ends or blocks it, a new one takes over.
 *
 * A worker thread would not do, because V8 ends the whole process after some failed allocations.
 */
import type { ChildProcess } from 'node:child_process';
import { defaultJobs } from '../../process/capacity.ts';
import { kill, start } from '../../process/cleanup.ts';
import { WorkQueue } from '../../process/work-queue.ts';
import type { Bundle } from '../../sandbox/bundle.ts';
import { FOR_SHORT_LIVED_DATA } from '../../sandbox/launch.ts';
import type { MutantTrial } from './trials.ts';

export interface TrialRequest {
  readonly trial: MutantTrial;
  /** Default: the Raft of the last request, which passed. */
  readonly bundle?: Bundle;
}

/** A `fault` lies with the kit or the machine, and says nothing about the Raft. */
export type TrialResult =
  | { readonly kind: 'passed' }
  | { readonly kind: 'failed' | 'fault'; readonly text: string };

export interface TrialProcessOptions {
  /** The arguments with which Node.js starts a program that calls `serveTrials`. */
  readonly program: readonly string[];
  /** The number of processes. Default: {@link defaultJobs}. */
  readonly jobs?: number | undefined;
  /** The limits of one trial. Default: {@link LIMITS}. */
  readonly limits?: { readonly heapMb: number; readonly ms: number };
}

/** Far more than a right Raft needs. The loop guard ends endless loops long before the time is up. */
const LIMITS = { heapMb: 1_024, ms: 900_000 } as const;
/** The last words of V8 when its heap is full, or an array is too long. */
const OUT_OF_MEMORY = /out of memory|invalid size error/;

/** Runs a task for each item on several processes. Returns the results in the order of the items. */
export async function mapInProcesses<Item, Result>(
  items: readonly Item[],
  task: (item: Item, player: TrialProcess) => Promise<Result>,
  options: TrialProcessOptions,
): Promise<readonly Result[]> {
  const queue = new WorkQueue({
    size: options.jobs ?? defaultJobs(),
    open: () => new TrialProcess(options),
    close: (player) => player.close(),
  });
  try {
    return await queue.all(items, task);
  } finally {
    await queue.close();
  }
}

export class TrialProcess {
  readonly #program: readonly string[];
  readonly #limits: NonNullable<TrialProcessOptions['limits']>;
  #child: ChildProcess | null = null;
  #loaded: Bundle | null = null;

  constructor({ program, limits = LIMITS }: TrialProcessOptions) {
    this.#program = program;
    this.#limits = limits;
  }

  /** A Raft that exceeds a limit fails, as it does in a grade. */
  async play(bundle: Bundle, trial: MutantTrial): Promise<TrialResult> {
    const child = this.#child ?? this.#start();
    const result = await this.#ask(child, bundle === this.#loaded ? { trial } : { trial, bundle });
    this.#loaded = result.kind === 'passed' ? bundle : null;
    return result;
  }

  close(): void {
    if (this.#child !== null) kill(this.#child);
    this.#child = null;
  }

  #start(): ChildProcess {
    const args = [
      `--max-old-space-size=${this.#limits.heapMb}`,
      ...FOR_SHORT_LIVED_DATA,
      ...this.#program,
    ];
    const launch = { command: process.execPath, args, env: process.env };
    const child = start(launch, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    // `close` follows an error, and a process that ends between two trials is replaced.
    child.on('error', () => {});
    child.once('close', () => {
      if (this.#child === child) this.#child = null;
    });
    this.#child = child;
    this.#loaded = null;
    return child;
  }

  #ask(child: ChildProcess, request: TrialRequest): Promise<TrialResult> {
    const { heapMb, ms } = this.#limits;
    const place = 'scenario' in request.trial ? request.trial.scenario : request.trial.kind;
    return new Promise((resolve) => {
      let errors = '';
      const collect = (chunk: Buffer): void => {
        errors += chunk;
      };
      const settle = (result: TrialResult): void => {
        clearTimeout(timer);
        child.off('message', settle).off('close', ended).stderr?.off('data', collect);
        resolve(result);
      };
      const ended = (code: number | null, signal: string | null): void =>
        settle(
          OUT_OF_MEMORY.test(errors)
            ? { kind: 'failed', text: `${place}: needs more than ${heapMb} MB` }
            : { kind: 'fault', text: `the process ended with ${signal ?? code}. ${errors}`.trim() },
        );
      const timer = setTimeout(() => {
        this.close();
        settle({ kind: 'failed', text: `${place}: needs more than ${ms / 1_000} s` });
      }, ms);
      child.on('message', settle).on('close', ended).stderr?.on('data', collect);
      child.send(request);
    });
  }
}
