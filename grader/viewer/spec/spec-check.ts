/** One check at a time, in a Web Worker. */
import { signal } from '@preact/signals';
import { keepFile } from '../offline/keep-page.ts';
import type { CheckResponse, SpecPageRequest, WorkerFiles } from './protocol.ts';

export class SpecCheck {
  /** The last message of the worker; `null` before the first check, and after a stopped one. */
  readonly response = signal<CheckResponse | null>(null);
  /** The text of `Raft.tla` that was last checked. */
  readonly raft = signal('');
  /** True while a check runs. */
  readonly isRunning = signal(false);
  #worker: Worker | null = null;

  /** Each check has its own worker, because the checker keeps all values that it has seen. */
  start(request: SpecPageRequest): void {
    this.stop();
    this.isRunning.value = true;
    this.response.value = { does: 'search', distinct: 0 };
    this.raft.value = request.raft;
    this.#worker = new Worker(new URL('./check-worker.js', import.meta.url), { type: 'module' });
    this.#worker.onmessage = ({ data }: MessageEvent<CheckResponse | WorkerFiles>) => {
      if (data.does === 'load') {
        for (const address of data.addresses) keepFile(address);
        return;
      }
      if (data.does !== 'search') this.#end();
      this.response.value = data;
    };
    this.#worker.onerror = ({ message }) => {
      this.#end();
      // Without a message, the script of the worker did not load.
      this.response.value = { does: 'fail', message: message || 'A file did not load. Try again.' };
    };
    this.#worker.postMessage(request);
  }

  /** Ends the check, and forgets its result. */
  stop(): void {
    this.#end();
    this.response.value = null;
  }

  #end(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.isRunning.value = false;
  }
}
