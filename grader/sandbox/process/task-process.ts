/**
 * A child process that does one task after the other for the kit. If it ends, the next task starts a new one. The
 * parent uses `TaskProcess`, and the child calls `serveTasks`.
 *
 * It is a process and not a worker thread, because V8 ends the whole process after some failed allocations. The parent
 * trusts the child's messages. A grading must not do that, so it uses `watched-process.ts` instead.
 */
import type { ChildProcess, IOType } from 'node:child_process';
import { kill, start } from './cleanup.ts';

export interface TaskProgram {
  /** The arguments with which Node.js starts a program that calls {@link serveTasks}. */
  readonly args: readonly string[];
  /** Default: `inherit`. */
  readonly stdout?: IOType;
  /** Default: `inherit`. With `pipe`, a {@link TaskEnd} has the last output, and can tell that the heap was full. */
  readonly stderr?: IOType;
  /** The time limit of a task, in milliseconds. Default: none. */
  readonly ms?: number;
  /** A process with more bytes in its heap after a task is replaced. Default: no limit. */
  readonly heapBytesKept?: number;
}

/** Thrown if a process ends during a task. */
export class TaskEnd extends Error {
  /** The exit code or signal, and the last output. */
  readonly how: string;
  /** The limit that the task exceeded. */
  readonly limit: 'memory' | 'time' | null;

  constructor(how: string, limit: TaskEnd['limit']) {
    super(`the process ended with ${how}`);
    this.how = how;
    this.limit = limit;
  }
}

type TaskReply<Answer> =
  | { readonly answer: Answer; readonly heapUsed: number }
  | { readonly error: Error; readonly fields: object };

/** The last words of V8 when its heap is full, or an array is too long. */
const OUT_OF_MEMORY = /out of memory|allocation failed|invalid size error/i;

/** Runs in the process: answers each task of its parent. */
export function serveTasks<Task>(answerOf: (task: Task) => unknown): void {
  process.on('message', async (task: Task) => {
    try {
      const answer = await answerOf(task);
      process.send?.({ answer, heapUsed: process.memoryUsage().heapUsed });
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      // Sending an error keeps only its message and stack. The command needs `code` and `path` to explain a file error.
      const fields = Object.entries(error).filter(([name]) => name === 'code' || name === 'path');
      process.send?.({ error, fields: Object.fromEntries(fields) });
    }
  });
}

export class TaskProcess<Task extends object, Answer> {
  readonly #program: TaskProgram;
  #child: ChildProcess | null = null;

  constructor(program: TaskProgram) {
    this.#program = program;
  }

  /** False if the next task starts a new process. */
  get isRunning(): boolean {
    return this.#child !== null;
  }

  /** Returns the answer. Throws the error of the task or a {@link TaskEnd}, and then replaces the process. */
  async ask(task: Task): Promise<Answer> {
    this.#child ??= this.#start();
    try {
      const reply = await this.#reply(this.#child, task);
      if ('error' in reply) throw Object.assign(reply.error, reply.fields);
      if (reply.heapUsed > (this.#program.heapBytesKept ?? Number.POSITIVE_INFINITY)) this.close();
      return reply.answer;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  close(): void {
    if (this.#child !== null) kill(this.#child);
    this.#child = null;
  }

  #start(): ChildProcess {
    const { args, stdout = 'inherit', stderr = 'inherit' } = this.#program;
    const child = start(
      { command: process.execPath, args, env: process.env },
      { stdio: ['ignore', stdout, stderr, 'ipc'], serialization: 'advanced' },
    );
    child.on('error', () => {}); // `close` follows.
    return child.once('close', () => {
      if (this.#child === child) this.#child = null;
    });
  }

  /** Sends a task, and waits for the reply, for the end of the process, or for the time limit. */
  #reply(child: ChildProcess, task: Task): Promise<TaskReply<Answer>> {
    const { ms } = this.#program;
    let stopListening = (): void => {};
    return new Promise<TaskReply<Answer>>((resolve, reject) => {
      let errors = '';
      const collect = (part: Buffer): void => {
        errors += part;
      };
      const ended = (code: number | null, signal: string | null): void => {
        const limit = OUT_OF_MEMORY.test(errors) ? 'memory' : null;
        reject(new TaskEnd(`${signal ?? code}. ${errors}`.trim(), limit));
      };
      const late = (): void => reject(new TaskEnd('SIGKILL.', 'time'));
      const timer = ms === undefined ? undefined : setTimeout(late, ms);
      stopListening = () => {
        clearTimeout(timer);
        child.off('message', resolve).off('close', ended);
        child.stderr?.off('data', collect);
      };
      child.on('message', resolve).on('close', ended);
      child.stderr?.on('data', collect);
      child.send(task, () => {}); // If it fails, the process has ended, and `ended` says why.
    }).finally(() => stopListening());
  }
}
