/** A process that answers one order after the other. V8 ends it if its heap is full, and a new one then takes over. */
import type { ChildProcess, Serializable } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { kill, start } from '../../process/cleanup.ts';
import { InstallationError } from '../../run/installation-error.ts';

const RAFT_LAB = fileURLToPath(new URL('../raft-lab.mjs', import.meta.url));
const OUT_OF_MEMORY = /out of memory|allocation failed|invalid size error/i;
/** The checker never frees a value. With this much heap in use, a process is replaced. */
const HEAP_BYTES = 500 * 2 ** 20;

interface Answered<Answer> {
  readonly answer: Answer;
  readonly heapUsed: number;
}

/** Runs in the process: answers each order of its parent. */
export function serveOrders<Order>(answerOf: (order: Order) => unknown): void {
  process.on('message', async (order: Order) => {
    const answer = await answerOf(order);
    process.send?.({ answer, heapUsed: process.memoryUsage().heapUsed });
  });
}

export class CheckerProcess {
  readonly #args: readonly string[];
  #child: ChildProcess | null = null;

  /** @param args - A command of `raft-lab` that calls {@link serveOrders}. */
  constructor(args: readonly string[]) {
    this.#args = args;
  }

  /** Returns the answer; `null` if the process has run out of memory. Throws if it ends for another reason. */
  ask<Answer>(order: Serializable): Promise<Answer | null> {
    this.#child ??= start(
      { command: process.execPath, args: [RAFT_LAB, ...this.#args], env: process.env },
      { stdio: ['ignore', 'inherit', 'pipe', 'ipc'] }, // A module can call `Print`.
    );
    const child = this.#child;
    return new Promise((resolve, reject) => {
      let errors = '';
      const collect = (part: Buffer): void => {
        errors += part;
      };
      const answered = ({ answer, heapUsed }: Answered<Answer>): void => {
        child.off('close', ended).off('error', reject).stderr?.off('data', collect);
        if (heapUsed > HEAP_BYTES) this.close();
        resolve(answer);
      };
      const ended = (code: number | null, signal: string | null): void => {
        this.#child = null;
        if (OUT_OF_MEMORY.test(errors)) resolve(null);
        else
          reject(new InstallationError(`a checker ended with ${signal ?? code}. ${errors}`.trim()));
      };
      child.once('message', answered).once('close', ended).once('error', reject);
      child.stderr?.on('data', collect);
      child.send(order, () => {}); // If it fails, the process has ended, and `ended` says why.
    });
  }

  close(): void {
    if (this.#child !== null) kill(this.#child);
    this.#child = null;
  }
}
