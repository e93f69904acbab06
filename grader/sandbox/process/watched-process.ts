/**
 * A child process that reads or runs a submission, with the limits that protect the grader from it.
 *
 * The grader sends requests and gets messages, both in frames (`frames.ts`). It kills a process that writes anything
 * else, sends no message for too long, or takes too much memory or processor time. So the grader never waits forever,
 * and no submission starves the others of memory.
 *
 * A process that ends before it is ready (`READY`) has not touched the submission, so the machine is to blame.
 */

import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import type { Readable } from 'node:stream';
import { visible } from '../../base/text/visible.ts';
import type { Launch } from '../launch/launch.ts';
import { lowLimits } from '../launch/user-limits.ts';
import { kill, start } from './cleanup.ts';
import { FrameReader, frameOf, newToken, READY } from './frames.ts';
import type { ProcessorTime } from './limits.ts';
import { Startup } from './startup.ts';
import { usageOf } from './usage.ts';

export interface WatchOptions {
  readonly launch: Launch;
  /** The first frame, without the token. */
  readonly first: object;
  /** The destination of the standard output. */
  readonly stdout: 'inherit' | 'ignore';
  /** The memory limit for the process and its children, in megabytes. */
  readonly memoryMb: number;
  /** The processor time without a message after which the process is killed, in milliseconds. */
  readonly silentMs: number;
}

/** How a process ended without answering. */
export interface ProcessEnd {
  readonly kind: 'ended';
  /**
   * `silent`, `memory` and `time`: it was killed at that limit. `foreign`: it wrote something that is not a message.
   * `unstarted`: it never became ready. `fault`: it found a bug in the kit. `gone`: it ended by itself, or the system
   * ended it.
   */
  readonly why: 'silent' | 'memory' | 'time' | 'foreign' | 'unstarted' | 'fault' | 'gone';
  /** The reason for `unstarted` and `fault`. */
  readonly text: string;
  /**
   * The exit code, as a shell shows it: 128 plus the number of the signal if there was one. `null` if the grader killed
   * the process.
   */
  readonly code: number | null;
}

export class ForeignMessage extends Error {}

/**
 * Returns the signal with which the system ended a process; `null` if it ended in another way. V8 aborts a process
 * whose heap is full, so that signal does not count.
 */
export function signalOf({ why, code }: ProcessEnd): string | null {
  if (why !== 'gone' || code === null || code === ABORTED) return null;
  const signals = Object.entries(constants.signals);
  return signals.find(([, number]) => code === 128 + number)?.[0] ?? null;
}

/** The exit code after V8 aborted: 128 plus SIGABRT. Node also uses it on Windows, where that signal has another number. */
export const ABORTED = 134;

/**
 * True if a process may have ended through no fault of the submission: its machine slept, or had too little memory for
 * all processes. Then the grader tries again, once.
 */
export function isWorthAnotherTry(end: ProcessEnd): boolean {
  return end.why === 'silent' || end.why === 'unstarted' || signalOf(end) !== null;
}

/**
 * Handles a message. Returns the answer to the request, or `null` while there is none.
 *
 * @throws ForeignMessage for a message that the program does not send.
 */
export type Receiver<Answer> = (message: unknown) => Answer | null;

/** The time between two measurements of memory and processor time, in milliseconds. */
export const LOOK_MS = 200;
/**
 * At least this share of the elapsed time counts as processor time. So a process that waits forever also reaches a
 * limit, and so does one whose processor time cannot be measured. The share is small, because a busy machine runs each
 * process only part of the time.
 */
export const IDLE_SHARE = 0.1;
/** The processor time in which a process must become ready, in milliseconds. It needs a few hundred. */
const START_MS = 10_000;
/** Memory growth that resets the silence timer, in megabytes. A growing process hits the memory limit instead. */
const GROWTH_MB = 100;
/** The maximum number of characters that are passed on from the standard error. */
const STDERR_MAX = 100_000;

/** The request whose answer the grader waits for. */
interface PendingRequest {
  readonly time: ProcessorTime;
  receive(message: unknown): void;
  end(end: ProcessEnd): void;
}

export class WatchedProcess {
  readonly #options: WatchOptions;
  readonly #process: ChildProcess;
  readonly #startup: Startup;
  readonly #token = newToken();
  readonly #frames = new FrameReader(this.#token);
  readonly #checkTimer: NodeJS.Timeout;
  #pending: PendingRequest | null = null;
  /** Set if the process ended between two requests. It is the answer to the next request. */
  #ended: ProcessEnd | null = null;
  /** The processor time of the process at the last measurement. */
  #processorMs = 0;
  /** The processor time since the last message, or since the memory last grew. */
  #silentMs = 0;
  /** Its memory when it last grew by {@link GROWTH_MB}. */
  #memoryMb = 0;

  constructor(options: WatchOptions) {
    this.#options = options;
    const { launch, stdout, first } = options;
    // The fourth pipe, with the file descriptor 3, carries the messages of the process.
    this.#process = start(launch, { stdio: ['pipe', stdout, 'pipe', 'pipe'] });
    const { stdin, stderr, stdio } = this.#process;
    this.#startup = new Startup(stderr, limitedStderr());
    this.#process.on('error', ({ message }) => this.#end('gone', message));
    // Not `exit`, because messages may still be in the pipe then.
    this.#process.on('close', (status, signal) =>
      this.#end('gone', this.#startup.failure({ status, signal }), status ?? codeOf(signal)),
    );
    stdin?.on('error', () => {}); // the process has ended, and `close` follows
    // There are no pipes if the system has no free file descriptors.
    const reports = stdio?.[3] as Readable | undefined;
    reports?.on('data', (piece: Buffer) => this.#read(piece)).on('error', () => {});
    this.#checkTimer = setInterval(() => this.#checkLimits(), LOOK_MS).unref();
    this.send({ ...first, token: this.#token });
  }

  /** Sends a request, and gives each message to `receive` until `receive` returns the answer. */
  ask<Answer>(
    request: object,
    time: ProcessorTime,
    receive: Receiver<Answer>,
  ): Promise<Answer | ProcessEnd> {
    if (this.#ended !== null) return Promise.resolve(this.#ended);
    return new Promise((resolve) => {
      const settle = (answer: Answer | ProcessEnd): void => {
        this.#pending = null;
        resolve(answer);
      };
      const take = (message: unknown): void => {
        const answer = receive(message);
        if (answer !== null) settle(answer);
      };
      this.#pending = { time, receive: take, end: settle };
      this.#silentMs = 0;
      this.send(request);
    });
  }

  /** Sends more data for the current request. */
  send(data: object): void {
    this.#process.stdin?.write(frameOf(this.#token, data));
  }

  kill(): void {
    clearInterval(this.#checkTimer);
    this.#pending = null;
    kill(this.#process);
  }

  /** Handles bytes from the process: first the byte `READY`, and then frames with messages. */
  #read(piece: Buffer): void {
    let frames = piece;
    if (!this.#startup.isReady) {
      if (piece[0] !== READY[0]) {
        this.#end('unstarted', 'it does not say that it is ready');
        return;
      }
      frames = piece.subarray(READY.length);
      this.#silentMs = 0;
      this.#startup.ready();
    }
    try {
      for (const message of this.#frames.read(frames)) {
        if (this.#pending === null) throw new ForeignMessage();
        this.#silentMs = 0;
        this.#pending.receive(message);
      }
    } catch {
      this.#end('foreign');
    }
  }

  /** Measures the process, charges its time to the pending request, and ends it if it exceeds a limit. */
  #checkLimits(): void {
    const { pid } = this.#process;
    if (pid === undefined || this.#pending === null) return;
    const { time } = this.#pending;
    const { memoryMb, silentMs } = this.#options;
    const usage = usageOf(pid);
    const processorMs = usage?.processorMs ?? this.#processorMs;
    const spentMs = Math.max(processorMs - this.#processorMs, LOOK_MS * IDLE_SHARE);
    this.#processorMs = processorMs;
    this.#silentMs += spentMs;
    if (!this.#startup.isReady) {
      // Node.js waits forever if it cannot start all its threads. That is likely if the user's limit on processes is
      // low, so then all elapsed time counts.
      if (lowLimits(['processes']).length > 0) this.#silentMs += LOOK_MS;
      // The limits of the submission do not apply yet. Otherwise it could use them up to make a start fail.
      if (this.#silentMs > START_MS) this.#end('unstarted', 'it hangs');
      return;
    }
    time.spend(spentMs);
    const usedMb = usage?.memoryMb ?? 0;
    if (usedMb > this.#memoryMb + GROWTH_MB) {
      this.#memoryMb = usedMb;
      this.#silentMs = 0;
    }
    if (usedMb > memoryMb) this.#end('memory');
    else if (time.isSpent) this.#end('time');
    else if (this.#silentMs > silentMs) this.#end('silent');
  }

  /** Kills the process, and answers the pending request with the reason. Only the first reason counts. */
  #end(why: ProcessEnd['why'], text = '', code: number | null = null): void {
    clearInterval(this.#checkTimer);
    this.#ended ??= { kind: 'ended', why: this.#startup.isReady ? why : 'unstarted', text, code };
    this.#pending?.end(this.#ended);
    kill(this.#process);
  }
}

/** Returns the exit code that a shell shows after this signal. */
function codeOf(signal: NodeJS.Signals | null): number | null {
  return signal === null ? null : 128 + constants.signals[signal];
}

/** The first line of V8's report about a full heap. The report is dropped, because the verdict says the same. */
const HEAP_REPORT = '<--- Last few GCs --->';

/** Returns a function that passes on the standard error of a process, up to a limit and without control characters. */
function limitedStderr(): (text: string) => void {
  let left = STDERR_MAX;
  return (text) => {
    if (text.includes(HEAP_REPORT)) left = 0;
    if (left > 0) process.stderr.write(visible(text.slice(0, left)));
    left -= text.length;
  };
}
